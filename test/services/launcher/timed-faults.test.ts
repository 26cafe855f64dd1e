/** Timed `kill`, `wipe` and `pause`: each is undone when it expires, and overlapping faults end with the last one. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTimedFaults } from '../../../services/launcher/timed-faults.ts';
import { seconds } from '../../../shared/core/time.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A node that rejects the same commands as the launcher. */
function fakeNode() {
  const node = {
    state: 'running',
    wipes: 0,
    control: async (verb) => {
      const allowed =
        { kill: node.state !== 'down', pause: node.state === 'running', resume: node.state === 'paused' }[verb] ?? true;
      if (!allowed) return { ok: false, error: `kmc is ${node.state}` };
      node.state = { kill: 'down', wipe: 'down', pause: 'paused' }[verb] ?? 'running';
      if (verb === 'wipe') node.wipes += 1;
      return { ok: true };
    },
    async stateAfter(s) {
      await vi.advanceTimersByTimeAsync(s * 1_000);
      return node.state;
    },
  };
  return node;
}

const pairs = [
  ['pause', 'pause', 'paused'],
  ['kill', 'kill', 'down'],
  ['kill', 'wipe', 'down'],
  ['wipe', 'kill', 'down'],
] as const;

it.each(pairs.flatMap((pair) => [[...pair, 2, 10] as const, [...pair, 10, 2] as const]))(
  '%s and %s leave the node %s until the later end, of %i s and %i s',
  async (first, second, state, a, b) => {
    const node = fakeNode();
    const { control } = createTimedFaults(node.control);
    expect([await control(first, 'kmc', seconds(a)), await control(second, 'kmc', seconds(b))]).toEqual([
      { ok: true },
      { ok: true },
    ]);
    expect([await node.stateAfter(9), await node.stateAfter(1)]).toEqual([state, 'running']);
    expect(node.wipes).toBe(Number([first, second].includes('wipe')));
  },
);

it('a timed pause does not end an endless one', async () => {
  const node = fakeNode();
  const { control, undoAll } = createTimedFaults(node.control);
  await control('pause', 'kmc');
  await control('pause', 'kmc', seconds(1));
  expect(await node.stateAfter(5)).toBe('paused');
  expect(await undoAll()).toEqual([{ ok: true, remains: true }]);
});

it('the end of a pause does not touch a node that was killed meanwhile', async () => {
  const node = fakeNode();
  const { control } = createTimedFaults(node.control);
  await control('pause', 'kmc', seconds(1));
  await control('kill', 'kmc', seconds(5));
  expect([await node.stateAfter(4), await node.stateAfter(1)]).toEqual(['down', 'running']);
});

it('undoAll ends its own faults early and only once, but not a longer fault of another program', async () => {
  const [node, store] = [fakeNode(), new Map()];
  const [short, long] = [createTimedFaults(node.control, store), createTimedFaults(node.control, store)];
  await short.control('kill', 'kmc', seconds(2));
  await long.control('kill', 'kmc', seconds(10));
  expect([await short.undoAll(), node.state]).toEqual([[{ ok: true, remains: true }], 'down']);
  expect([await long.undoAll(), node.state]).toEqual([[{ ok: true, undid: true }], 'running']);
  expect(await long.undoAll()).toEqual([{ ok: true }]);
});

it('a rejected fault is not undone', async () => {
  const node = fakeNode();
  node.state = 'down';
  expect(await createTimedFaults(node.control).control('kill', 'kmc', seconds(1))).toEqual({
    ok: false,
    error: 'kmc is down',
  });
  expect(await node.stateAfter(5)).toBe('down');
});
