/** Timed `kill`, `wipe` and `pause`: each is undone when its time is over, and the last of several ends them. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTimedFaults } from '../../../../../services/lab/client/timed-faults.ts';
import { seconds } from '../../../../../shared/time.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** One node that refuses what the launcher refuses. */
function fakeNode() {
  const node = {
    state: 'running',
    wipes: 0,
    act: async (verb) => {
      const allowed = { kill: node.state !== 'down', pause: node.state === 'running', resume: node.state === 'paused' }[verb] ?? true;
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
    const { control: act } = createTimedFaults(node.act);
    expect([await act(first, 'kmc', seconds(a)), await act(second, 'kmc', seconds(b))]).toEqual([{ ok: true }, { ok: true }]);
    expect([await node.stateAfter(9), await node.stateAfter(1)]).toEqual([state, 'running']);
    expect(node.wipes).toBe(Number([first, second].includes('wipe')));
  },
);

it('a timed pause does not end an endless one', async () => {
  const node = fakeNode();
  const { control: act, undoAll: over } = createTimedFaults(node.act);
  await act('pause', 'kmc');
  await act('pause', 'kmc', seconds(1));
  expect(await node.stateAfter(5)).toBe('paused');
  expect(await over()).toEqual([{ ok: true, remains: true }]);
});

it('the end of a pause does not touch a node that was killed meanwhile', async () => {
  const node = fakeNode();
  const { control: act } = createTimedFaults(node.act);
  await act('pause', 'kmc', seconds(1));
  await act('kill', 'kmc', seconds(5));
  expect([await node.stateAfter(4), await node.stateAfter(1)]).toEqual(['down', 'running']);
});

it('over ends its own faults early, once, and not a longer one of another program', async () => {
  const [node, store] = [fakeNode(), new Map()];
  const [short, long] = [createTimedFaults(node.act, store), createTimedFaults(node.act, store)];
  await short.control('kill', 'kmc', seconds(2));
  await long.control('kill', 'kmc', seconds(10));
  expect([await short.undoAll(), node.state]).toEqual([[{ ok: true, remains: true }], 'down']);
  expect([await long.undoAll(), node.state]).toEqual([[{ ok: true, undid: true }], 'running']);
  expect(await long.undoAll()).toEqual([{ ok: true }]);
});

it('a refused fault is not undone', async () => {
  const node = fakeNode();
  node.state = 'down';
  expect(await createTimedFaults(node.act).control('kill', 'kmc', seconds(1))).toEqual({ ok: false, error: 'kmc is down' });
  expect(await node.stateAfter(5)).toBe('down');
});
