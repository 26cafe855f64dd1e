/** Tests the one-line status of the cluster, which reports the most severe problem first. */
import { expect, it } from 'vitest';
import { statusLineOf } from '../../../../../services/web/data/analysis/status-line.ts';
import { verdictLineOf } from '../../../../../services/web/data/analysis/summary-lines.ts';
import type { MutexView, StateView } from '../../../../../shared/monitor/frames/live-frames.ts';
import { nodeView, stateView } from '../../../../helpers/unit/frames.ts';

const wants = (...waitingFor: readonly string[]): Partial<ReturnType<typeof nodeView>> => {
  const mutex: MutexView = { state: 'wanted', entries: 0, waitingFor, token: null };
  return { mutex };
};
const textOf = (state: Partial<StateView>, waitedUs = 0): string =>
  statusLineOf(stateView(state), () => 0, waitedUs).text;
const cut: StateView['faults'][number] = {
  id: 1,
  verb: 'partition',
  args: ['kmc/mit'],
  sinceUs: 0,
  untilUs: null,
  undo: { verb: 'heal', args: [] },
};
const cycle = [nodeView('kmc', {}, wants('mit')), nodeView('mit', {}, wants('kmc'))];
const ongoing = { verdict: 'expected-violation', kind: 'deadlock', finding: 'deadlock', nodes: ['kmc', 'mit'] };
const deadlocked = { nodes: cycle, verdicts: [{ rule: 'mutex.votes', verdict: ongoing.verdict, detail: '', ongoing }] };

it('reports a healthy cluster', () => {
  expect(statusLineOf(stateView(), () => undefined, 60_000_000)).toMatchObject({
    text: expect.stringMatching(/^All is well: mit is the leader/),
    tone: 'good',
  });
});

it('does not say that clocks agree if they are tens of milliseconds apart', () => {
  const nodes = [nodeView('kmc', { boundUs: 50_000, errorUs: 41_000 }), nodeView('mit', { boundUs: 0 })];
  expect(textOf({ nodes, spreadUs: 40_000 })).toMatch(/^mit\b.* leader\b.* 40.*ms apart/);
});

it('reports a deadlock that the checkers have found, but not replies that are slow', () => {
  expect(textOf({ nodes: cycle }, 2_000_000)).toMatch(/^All is well/);
  expect(textOf(deadlocked, 2_000_000)).toMatch(/^kmc and mit .* deadlock/);
});

it('reports a long wait that is not a deadlock', () => {
  const nodes = [nodeView('kmc', {}, wants('mit')), nodeView('mit')];
  expect(statusLineOf(stateView({ nodes }), (id) => (id === 1 ? 0 : undefined), 11_000_000).text).toMatch(
    /^kmc\b.* waited .* lock .* 11\ss/,
  );
});

it('reports the most severe of several problems', () => {
  const topicsOf = (state) => textOf(state, 2_000_000).match(/deadlock|cut off|no leader/gi);
  expect(topicsOf({ ...deadlocked, faults: [cut] })).toEqual(['cut off']);
  expect(topicsOf({ ...deadlocked, faults: [cut], leader: null })).toEqual(['no leader']);
});

it('distinguishes paused nodes from crashed ones', () => {
  const pause: typeof cut = { ...cut, verb: 'pause', args: ['kmc'] };
  const nodes = [
    nodeView('kmc', {}, { up: false, state: 'paused' }),
    nodeView('mit'),
    nodeView('sols', {}, { up: false, state: 'down' }),
  ];
  expect(textOf({ nodes, faults: [pause] })).toMatch(/^kmc is paused, sols is down\b.* mit\b.* leader/);
});

it.each(['mit/kmc', 'kmc/mit'])('reports the side of %s without the leader as cut off', (sides) =>
  expect(textOf({ faults: [{ ...cut, args: [sides] }] })).toMatch(/^mit\b.* leader\b.* cut off\W+kmc\W*$/),
);

it('reports several holders of the lock before any other problem', () => {
  const holds = { mutex: { state: 'held', entries: 1, waitingFor: [], token: null } };
  const nodes = [nodeView('kmc', { boundUs: null }, holds), nodeView('mit', {}, holds)];
  expect(statusLineOf(stateView({ nodes }), () => undefined, 0)).toEqual({
    text: expect.stringMatching(/^kmc and mit hold the lock[^.]*\. That violates mutual exclusion\.$/),
    tone: 'bad',
  });
  expect(textOf({ nodes, leader: null })).toMatch(/^kmc and mit hold the lock.* no leader/);
  expect(textOf({ nodes: [nodeView('kmc'), nodes[1]] })).toMatch(/^All is well/);
});

const violated = (verdict, ongoing) => ({
  verdicts: [
    {
      rule: 'a.rule',
      verdict,
      isViolated: true,
      finding: 'first',
      ongoing: ongoing && { verdict: ongoing, finding: 'now' },
    },
    { rule: 'b.rule', verdict: 'holds', isViolated: false },
  ],
});

/** The facts of a line, in their order: the invariant, its findings, when it was violated, and what is blamed. */
const factsOf = ({ tone, text }) => [
  tone,
  text.match(/All is well|All \d|\w\.rule|Earlier|Expected|[Pp]ossibly|bug|: \w+\./g).join(' | '),
];

it.each([
  [
    'inconclusive',
    undefined,
    'warn',
    'All is well | Earlier | a.rule | possibly | bug | : first.',
    'Earlier | a.rule | possibly | bug | All 2',
  ],
  ['bug', undefined, 'bad', 'All is well | Earlier | a.rule | bug | : first.', 'Earlier | a.rule | bug | All 2'],
  ['expected-violation', 'expected-violation', 'warn', 'Expected', 'Expected'],
  ['inconclusive', 'inconclusive', 'warn', 'Possibly | bug', 'Possibly | bug'],
  ['bug', 'bug', 'bad', 'a.rule | bug | : now.', 'bug'],
  [
    'bug',
    'expected-violation',
    'bad',
    'Expected | Earlier | a.rule | bug | : first.',
    'Expected | Earlier | a.rule | bug',
  ],
])('reports %s, with the ongoing violation %s, like the Overview', (verdict, ongoing, tone, status, overview) => {
  const state = stateView(violated(verdict, ongoing));
  expect(factsOf(statusLineOf(state, () => undefined, 0))).toEqual([tone, status]);
  expect(factsOf(verdictLineOf(state))).toEqual([tone, overview]);
});
