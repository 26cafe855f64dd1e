/** The list beside the verdicts has one line for each fault, however many nodes record it. */
import { expect, it } from 'vitest';
import { incidentsOf } from '../../../../../services/web/views/verdicts/incidents.ts';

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
      event(9, 1, 'node.silent', { state: 'paused' }),
      event(12, 1, 'node.heard'),
    ]),
  ).toEqual(['1 c crashed', '2 b became the leader (term 2)', '9 a was paused', '12 a was running again']));

it('joins the jumps of several clocks', () =>
  expect(
    linesAt(
      2,
      [1, 2].map((node) => event(1, node, 'clock.fault', { fault: 'step', by: node })),
    ),
  ).toEqual(['1 The clocks on a and b jumped']));

const wins = (s, number) => event(s, 3, 'election.elected', { leader: 3, term: { number, node: 3, incarnation: 1 } });

it('tells a term once, although its leader takes it up again after a stall', () =>
  expect(linesAt(9, [wins(1, 2), wins(4, 2)])).toEqual(['1 c became the leader (term 2)']));

it('ends with the newest term, however soon it follows', () =>
  expect(linesAt(9, [wins(1, 13), wins(1.01, 14)])).toEqual([
    '1 c became the leader (term 13)',
    '1.01 c became the leader (term 14)',
  ]));

it('says why two leaders have terms with one number', () =>
  expect(
    linesAt(9, [event(1, 2, 'election.elected', { leader: 2, term: { number: 2, node: 2 } }), wins(4, 2)]),
  ).toEqual([
    '1 b became the leader (term 2)',
    '4 c became the leader (term 2). This is not b’s term 2: a term also includes its leader’s id',
  ]));

it('tells both of two quick jumps of one clock', () =>
  expect(
    linesAt(
      9,
      [1, 1.25].map((s) => event(s, 1, 'clock.fault', { fault: 'step', by: s * 1e6 })),
    ),
  ).toEqual(['1 a’s clock jumped by +1000.0\u00a0ms', '1.25 a’s clock jumped by +1250.0\u00a0ms']));

it('tells each switch once, with what it changes', () => {
  const choice = { election: 'ring', mode: 'classic', clock: 'berkeley', discipline: 'strip' };
  const switched = (s, node, number, mutex) =>
    event(s, node, 'node.switched', { number, generation: number, ...choice, mutex });
  expect(
    linesAt(9, [
      switched(1, 3, 1, null),
      switched(3, 1, 1, null),
      switched(5, 3, 2, 'raymond'),
      switched(7, 3, 3, 'raymond'),
      switched(8.5, 1, 3, 'raymond'),
    ]),
  ).toEqual([
    '1 The cluster switched to election=ring mode=classic clock=berkeley discipline=strip mutex=off (change 1)',
    '5 The cluster switched to mutex=raymond (change 2)',
    '7 c restarted the lock (change 3)',
  ]);
});

it('does not tell an old switch again when a restarted node adopts it', () => {
  const setup = { number: 1, election: 'bully', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex: null };
  expect(incidentsOf([event(1, 1, 'node.switched', { ...setup, generation: 1 })], 2e6, String, setup)).toEqual([]);
});

it('tells each change of a node once, however late the console notices it', () =>
  expect(
    linesAt(30, [
      event(1, 1, 'node.silent', { incarnation: 1, state: 'unreachable' }),
      event(2, 1, 'node.silent', { incarnation: 1 }),
      event(3, 1, 'node.started', { incarnation: 2 }),
      event(8, 1, 'node.heard', { incarnation: 2 }),
      event(9, 1, 'node.silent', { incarnation: 2, state: 'paused' }),
      event(10, 1, 'node.heard', { incarnation: 2 }),
      event(11, 1, 'node.stopped', { incarnation: 2, how: 'left' }),
      event(15, 1, 'node.silent', { incarnation: 2 }),
    ]),
  ).toEqual([
    '1 a was unreachable',
    '2 a crashed',
    '3 a started',
    '9 a was paused',
    '10 a was running again',
    '11 a stopped',
  ]));

it.each([
  [1, '1 restarted the lock (change 1)'],
  [0, 'The cluster switched to election=bully mode=classic clock=berkeley discipline=strip mutex=central (change 1)'],
])(
  'calls a change to the same algorithms a restart only if the lock has a new generation: %i',
  (generation, expected) => {
    const setup = { election: 'bully', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex: 'central' };
    const [{ text }] = incidentsOf(
      [event(1, 1, 'node.switched', { ...setup, number: 1, generation })],
      2e6,
      String,
      setup,
    );
    expect(text).toBe(expected);
  },
);
