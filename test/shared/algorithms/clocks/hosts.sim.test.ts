/**
 * One simulated cluster, observed from two hosts whose clocks differ by a known error. The hosts report only a bound on
 * that error. The true verdicts are known exactly. A check across hosts may be inconclusive, but must never be wrong.
 */
import { describe, expect, it } from 'vitest';
import { ClockChecker } from '../../../../shared/checkers/clock/clock.ts';
import type { VerdictKind } from '../../../../shared/checkers/verdict.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { type Duration, later, milliseconds, minus, none, ppm, sum } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

const { history } = runScenario(scenarios.find(({ name }) => name === 'convergence') ?? expect.fail());
const leader = history.findLast((event) => event.kind === 'clock.line')?.leader ?? expect.fail();

/** Nodes with an even id run on the remote host, whose clock is ahead by `error`. */
const isRemote = (node: number): boolean => node % 2 === 0;
function asObserved(event: HistoryEvent, error: Duration): HistoryEvent {
  const by = isRemote(event.node) ? error : none;
  const shown = { ...event, trueUs: later(event.trueUs, by) };
  if (shown.kind === 'clock.line') return { ...shown, errorUs: minus(shown.errorUs, by) };
  if (shown.kind === 'message.received')
    return { ...shown, delayUs: shown.delayUs + by - (isRemote(shown.from) ? error : none) };
  return shown;
}

/** Makes every follower report an offset that is wrong by `lie`. */
const withFalseOffset = (event: HistoryEvent, lie: Duration): HistoryEvent =>
  event.kind === 'clock.line' && event.offsetUs !== null && event.node !== leader
    ? { ...event, offsetUs: sum(event.offsetUs, lie) }
    : event;

function verdicts(lie: Duration, error: Duration, within: Duration): Readonly<Record<string, VerdictKind>> {
  const checker = new ClockChecker({ rho: ppm(200) });
  for (const { node } of history)
    checker.hosts.setHost(nodeId(node), { host: isRemote(node) ? 'there' : 'here', within });
  const observed = history
    .map((event) => asObserved(withFalseOffset(event, lie), error))
    .toSorted((a, b) => a.trueUs - b.trueUs);
  for (const event of observed) checker.observe(event);
  return Object.fromEntries(checker.verdicts().map(({ rule, verdict }) => [rule, verdict]));
}

const ms = [0, 0.5, 2, 5, 12, 40, 200].map(milliseconds);

describe('hosts whose clocks differ', () => {
  it('never cause a wrong verdict on an error bound', () => {
    const found = new Set<string>();
    for (const lie of ms) {
      const { 'clock.bound': truth } = verdicts(lie, none, none);
      for (const within of ms.slice(1))
        for (const share of [-2, -1, 0.5, 2]) {
          const { 'clock.bound': verdict = 'bug' } = verdicts(lie, (within * share) as Duration, within);
          expect([truth, 'inconclusive'], `a lie of ${lie} us, and hosts within ${within} us`).toContain(verdict);
          found.add(verdict);
        }
    }
    // A verdict is still conclusive if its margin exceeds the uncertainty of the host clocks.
    expect([...found].toSorted()).toEqual(['bug', 'holds', 'inconclusive']);
  });

  it('never cause a bug verdict on a Berkeley round or on monotonicity', () => {
    for (const error of ms)
      expect(verdicts(none, error, error)).toMatchObject({
        'clock.monotonic': 'holds',
        'berkeley.average': expect.not.stringMatching('bug'),
      });
  });

  it('by an unknown amount make comparisons inconclusive, but not the check of a single clock', () => {
    const unknown = Number.POSITIVE_INFINITY as Duration;
    expect(verdicts(none, milliseconds(3), unknown)).toEqual({
      'clock.bound': 'inconclusive',
      'clock.monotonic': 'holds',
      'berkeley.average': 'inconclusive',
    });
  });
});
