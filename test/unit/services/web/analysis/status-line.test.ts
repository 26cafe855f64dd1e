/** Tests the one-line status of the cluster, which reports the most severe problem first. */
import { expect, it } from 'vitest';
import type { MutexView, StateView } from '../../../../../services/console/protocol/live-frames.ts';
import { statusLineOf } from '../../../../../services/web/analysis/status-line.ts';
import { verdictLineOf } from '../../../../../services/web/overview/summary-lines.ts';
import { nodeView, stateView } from '../frames.ts';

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

it('reports a healthy cluster', () => {
  expect(statusLineOf(stateView(), () => undefined, 60_000_000)).toMatchObject({
    text: expect.stringMatching(/^All is well: mit is the leader/),
    tone: 'good',
  });
});

it('does not say that clocks agree if they are tens of milliseconds apart', () => {
  const nodes = [nodeView('kmc', { boundUs: 50_000 }), nodeView('mit', { boundUs: 0 })];
  expect(textOf({ nodes, spreadUs: 40_000 })).toMatch(/^mit is the leader, and the clocks are 40.*ms apart\.$/);
});

it('reports a deadlock once it has lasted a while', () => {
  expect(textOf({ nodes: cycle }, 500_000)).toMatch(/^All is well/);
  expect(textOf({ nodes: cycle }, 2_000_000)).toBe(
    'Deadlock: kmc and mit are waiting for each other, so none gets the lock.',
  );
});

it('reports a long wait that is not a deadlock', () => {
  const nodes = [nodeView('kmc', {}, wants('mit')), nodeView('mit')];
  expect(statusLineOf(stateView({ nodes }), (id) => (id === 1 ? 0 : undefined), 11_000_000).text).toMatch(
    /^kmc has waited for the lock for more than 10\ss\.$/,
  );
});

it('reports the most severe of several problems', () => {
  expect(textOf({ nodes: cycle, faults: [cut] }, 2_000_000)).toBe('mit is the leader. Nodes cut off: kmc.');
  expect(textOf({ nodes: cycle, faults: [cut], leader: null }, 2_000_000)).toBe('There is no leader.');
});

it('distinguishes paused nodes from crashed ones', () => {
  const pause: typeof cut = { ...cut, verb: 'pause', args: ['kmc'] };
  const nodes = [nodeView('kmc', {}, { up: false }), nodeView('mit'), nodeView('sols', {}, { up: false })];
  expect(textOf({ nodes, faults: [pause] })).toBe('sols is down, kmc is paused. mit is the leader.');
});

it('reports the side without the leader as cut off', () =>
  expect(textOf({ faults: [{ ...cut, args: ['mit/kmc'] }] })).toBe('mit is the leader. Nodes cut off: kmc.'));

it('reports several holders of the lock before any other problem', () => {
  const holds = { mutex: { state: 'held', entries: 1, waitingFor: [], token: null } };
  const nodes = [nodeView('kmc', { boundUs: null }, holds), nodeView('mit', {}, holds)];
  expect(statusLineOf(stateView({ nodes }), () => undefined, 0)).toEqual({
    text: 'kmc and mit hold the lock at the same time.',
    tone: 'bad',
  });
  expect(textOf({ nodes, leader: null })).toBe('kmc and mit hold the lock at the same time. There is no leader.');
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

it.each([
  [
    'expected-violation',
    undefined,
    'good',
    /^All is well[^.]*(?:\.\d[^.]*)?\.$/,
    'All 2 invariants hold now. Earlier, a.rule was violated, as expected after a fault.',
  ],
  [
    'inconclusive',
    undefined,
    'warn',
    /Earlier, a.rule was violated, possibly by a bug: first\.$/,
    'All 2 invariants hold now. Earlier, a.rule was violated, possibly by a bug.',
  ],
  [
    'bug',
    undefined,
    'bad',
    /Earlier, a.rule was violated by a bug: first\.$/,
    'All 2 invariants hold now. Earlier, a.rule was violated by a bug.',
  ],
  [
    'expected-violation',
    'expected-violation',
    'warn',
    /^mit is the leader, but a.rule does not hold now\.$/,
    'a.rule does not hold now, as expected after a fault.',
  ],
  [
    'inconclusive',
    'inconclusive',
    'warn',
    /^mit is the leader, but a.rule does not hold now\.$/,
    'a.rule does not hold now, and this may be a bug.',
  ],
  ['bug', 'bug', 'bad', /^The invariant a.rule is violated: now\.$/, 'a.rule is violated by a bug.'],
  [
    'bug',
    'expected-violation',
    'bad',
    /does not hold now\. Earlier, .* by a bug: first\.$/,
    'a.rule does not hold now, as expected after a fault. Earlier, a.rule was violated by a bug.',
  ],
])('reports %s, with the ongoing violation %s, like the Overview', (verdict, ongoing, tone, status, text) => {
  const state = stateView(violated(verdict, ongoing));
  expect(statusLineOf(state, () => undefined, 0)).toEqual({ tone, text: expect.stringMatching(status) });
  expect(verdictLineOf(state)).toEqual({ tone, text });
});
