/** The effect of link faults on messages: a single chosen message, bursts, holds and broken connections. */
import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../../shared/core/protocol.ts';
import type { TrueTime } from '../../../../shared/core/time.ts';
import { linkFaultRecordOf } from '../../../../shared/runtime/faults/link-event.ts';
import { parseLinkFaultArguments } from '../../../../shared/runtime/faults/link-fault-text.ts';
import { Links } from '../../../../shared/runtime/faults/links.ts';
import { mapFaultNodes } from '../../../../shared/runtime/faults/types.ts';

const names = { node: (text: string) => (/^[1-4]$/.test(text) ? text : undefined) };
const read = (line: string) => {
  const [verb, ...args] = line.split(' ');
  const parsed = parseLinkFaultArguments(verb as 'lose', args, names);
  return parsed.ok ? mapFaultNodes(parsed.fault, (id) => nodeId(Number(id))) : expect.fail(parsed.error);
};
const linksWith = (line: string, at = 0): Links => {
  const links = new Links(7, []);
  links.applyFault(read(line), at as TrueTime);
  return links;
};
const packet = (from: number, to: number, kind = 'bully.ok') => ({ from: nodeId(from), to: nodeId(to), kind });
const at = (us: number) => us as TrueTime;

it('a single message is selected by its kind and position, on each directed link', () => {
  const links = linksWith('lose 1/2 1 message=bully.ok nth=2');
  const outcomes = [
    packet(1, 2),
    packet(1, 2, 'bully.election'),
    packet(2, 1),
    packet(1, 2),
    packet(1, 2),
    packet(2, 1),
  ].map((p) => links.decideOutcome(p, at(0)));
  expect(outcomes).toEqual([[0], [0], [0], 'lost', [0], 'lost']);
});

it('burst losses are consecutive, and their number matches the two probabilities', () => {
  const links = linksWith('burst 1:2 0.02 0.25');
  const lost = Array.from({ length: 50_000 }, () => links.decideOutcome(packet(1, 2), at(0)) === 'lost');
  const bursts = lost.filter((is, i) => is && lost[i - 1] !== true).length;
  const total = lost.filter(Boolean).length;
  expect(total / bursts).toBeCloseTo(1 / 0.25, 0);
  expect(total / lost.length).toBeCloseTo(0.02 / (0.02 + 0.25), 1);
});

it('held messages arrive together when the hold ends, in the order in which they were sent', () => {
  const links = linksWith('hold 1:2 2s', 1_000_000);
  expect([1_000_000, 2_500_000, 3_000_000].map((now) => links.decideOutcome(packet(1, 2), at(now)))).toEqual([
    [3_000_000],
    [3_000_000],
    [3_000_000],
  ]);
  expect(links.decideOutcome(packet(1, 2), at(3_000_001))).toEqual([3_000_001]);
  expect(links.decideOutcome(packet(2, 1), at(1_000_000))).toEqual([1_000_000]);
});

it('a broken connection loses the messages in transit, and no later ones', () => {
  const links = linksWith('break 1:2', 5_000);
  const lost = (from: number, to: number, sent: number) => links.hasBrokenSince(packet(from, to), at(sent));
  expect([lost(1, 2, 4_999), lost(1, 2, 5_000), lost(2, 1, 4_999)]).toEqual([true, false, false]);
});

it('a corrupted message is distinct from a lost one, and a reordered one arrives late', () => {
  expect(linksWith('corrupt 1:2 1').decideOutcome(packet(1, 2), at(0))).toBe('corrupted');
  const late = linksWith('reorder 1:2 1');
  const arrivals = Array.from({ length: 50 }, (_, i) => late.decideOutcome(packet(1, 2), at(i * 1_000))).flatMap(
    (outcome) => (typeof outcome === 'string' ? [] : outcome),
  );
  expect(arrivals).not.toEqual(arrivals.toSorted((a, b) => a - b));
});

it('a delay trace is replayed in order for each link, and then repeats', () => {
  const links = linksWith('delay all trace:5us:9us:1us');
  const delays = (from: number, n: number) =>
    Array.from({ length: n }, () => links.decideOutcome(packet(from, 3), at(0)));
  expect([delays(1, 4), delays(2, 2)]).toEqual([
    [[5], [9], [1], [5]],
    [[5], [9]],
  ]);
});

describe('a node records the link faults that affect it', () => {
  it.each([
    ['partition 1,2/3', 1, { verb: 'partition', to: [3], how: '', lasts: null }],
    ['partition 1:3 2s', 3, undefined],
    ['lose 1 0.5', 2, { verb: 'lose', to: [1], how: '0.5', lasts: null }],
    ['lose 1:2 0.5', 2, undefined],
    [
      'delay all constant:5ms 3s message=bully.ok nth=2',
      2,
      { verb: 'delay', to: [], how: 'constant:5000us bully.ok number 2', lasts: 3_000_000 },
    ],
    ['heal', 4, { verb: 'heal', to: [], how: '', lasts: null }],
  ])('%s, as node %i', (line, self, event) => expect(linkFaultRecordOf(read(line), nodeId(self))).toEqual(event));
});
