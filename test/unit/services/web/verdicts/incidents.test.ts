/** The list beside the verdicts has one line for each fault, however many nodes record it. */
import { expect, it } from 'vitest';
import { incidentsOf } from '../../../../../services/web/verdicts/incidents.ts';

const event = (s, node, kind, fields = {}) => ({ trueUs: s * 1e6, node, kind, ...fields });
const linesAt = (s, events) =>
  incidentsOf(events, s * 1e6, (id) => 'abc'[id - 1]).map(({ atUs, text }) => `${atUs / 1e6} ${text}`);
const cut = (node, to) => event(1, node, 'link.shaped', { verb: 'partition', to, how: '', lasts: 5e6 });
const partition = [cut(1, [3]), cut(2, [3]), cut(3, [1, 2])];
const partitioned = '1 The network was partitioned: a and b were cut off from c';

it('tells a partition once, and its end only when that has come', () => {
  expect(linesAt(5, partition)).toEqual([partitioned]);
  expect(linesAt(9, partition)).toEqual([partitioned, '6 The partition ended']);
});

it('does not end a partition again that was healed', () => {
  const heals = [1, 2, 3].map((node) => event(3, node, 'link.shaped', { verb: 'heal', to: [], how: '', lasts: null }));
  expect(linesAt(9, [...partition, ...heals])).toEqual([partitioned, '3 The links were restored']);
});

it('does not call a cut in one direction a partition', () =>
  expect(linesAt(2, [cut(1, [3])])).toEqual(['1 The links from a to c were cut']));

it('tells a crash from a pause, and names only the winner of an election', () =>
  expect(
    linesAt(20, [
      event(1, 3, 'node.stopped', { how: 'crashed' }),
      event(1, 3, 'node.silent'),
      event(2, 2, 'election.elected', { leader: 2, term: { number: 2 } }),
      event(2, 1, 'election.elected', { leader: 2, term: { number: 2 } }),
      event(9, 1, 'node.silent'),
      event(12, 1, 'node.heard'),
    ]),
  ).toEqual([
    '1 c crashed',
    '2 b won the election and is the leader in term 2',
    '9 a stopped responding',
    '12 a responded again',
  ]));

it('joins the jumps of several clocks', () =>
  expect(
    linesAt(
      2,
      [1, 2].map((node) => event(1, node, 'clock.fault', { fault: 'step', by: node })),
    ),
  ).toEqual(['1 The clocks of a and b jumped']));
