/** Tests which events break an assumption, for how long, and when a cluster is calm. */
import { describe, expect, it } from 'vitest';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { Dispatcher } from '../../../../shared/checkers/dispatcher.ts';
import { ElectionChecker } from '../../../../shared/checkers/election/election.ts';
import { Observer } from '../../../../shared/checkers/observer/observer.ts';
import { seconds } from '../../../../shared/core/time.ts';
import { MutexHistory } from '../../../helpers/unit/mutex-history.ts';

const plan = { nodes: [], delay: null, loss: 0 };
const minuteLater = { since: seconds(60), at: seconds(60) };
const historyWith = (faults = {}) =>
  new MutexHistory(undefined, 3, new ElectionChecker(undefined, undefined, new Dispatcher({ ...plan, ...faults })));

describe('a link', () => {
  function observe(limits, event) {
    const observer = new Observer({ aftermath: seconds(1), ...limits }, new Dispatcher());
    for (const handlers of observer.handlers) handlers[event.kind]?.({ node: 1, trueUs: 0, ...event }, 1, 0);
    return observer.brokenAssumptions;
  }
  const message = { kind: 'lamport.request' };

  it.each([
    [899, 'least-delay'],
    [900, undefined],
  ])('with a least delay of 1000 µs, measured as %i ± 100 µs, breaks the assumption %s', (delayUs, assumption) => {
    const limits = { minDelay: 1_000, timeUncertainty: () => 100 };
    const broken = observe(limits, { kind: 'message.received', from: 2, message, delayUs });
    expect(broken.findExplanation(['least-delay'], { since: 0, at: 0 })?.assumption).toBe(assumption);
  });

  it.each([
    [true, 'no-loss'],
    [false, undefined],
  ])('that drops a message (never resent: %s) explains a later violation with %s', (isFairLoss, assumption) => {
    const broken = observe({ isFairLoss: () => isFairLoss }, { kind: 'message.dropped', to: 2, message, why: 'cut' });
    expect(broken.findExplanation(['no-loss'], minuteLater)?.assumption).toBe(assumption);
  });
});

describe('a cluster', () => {
  const disturbanceOf = (history, level) => history.checker.observer.calm.findDisturbance(level, minuteLater);

  it('is calm at the level `led` only if all members follow one leader', () => {
    expect(disturbanceOf(historyWith(), 'trusted')).toBeUndefined();
    expect(disturbanceOf(historyWith(), 'led')?.description.toString()).toBe('there is no leader');
    expect(disturbanceOf(historyWith().elects(3, [1, 3]), 'led')?.description.toString()).toBe('p2 does not follow p3');
    expect(disturbanceOf(historyWith().elects(3), 'led')).toBeUndefined();
  });

  it('is never calm if its settings cannot work together', () => {
    const election = { ...electionDefaults, begins: 'auto', mode: 'safe', lease: 1 };
    const settings = { nodes: [1, 2, 3].map((id) => ({ id, name: `p${id}`, role: 'member' })), delays: [], election };
    expect(disturbanceOf(historyWith({ settings }), 'quiet')?.description.toString()).toContain('election.lease is');
  });
});

it('a suspicion without a cause is a bug only if every fault is known', () => {
  const verdictOf = (isComplete) =>
    historyWith({ isComplete })
      .after(60_000)
      .emit(1, { kind: 'heartbeat.suspected', peer: 2 })
      .after(1)
      .emit(1, { kind: 'heartbeat.trusted', peer: 2, start: 1 })
      .verdict('detector.suspicions').verdict;
  expect([true, false].map(verdictOf)).toEqual(['bug', 'holds']);
});
