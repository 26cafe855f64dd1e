/**
 * One simulated cluster, observed from two hosts whose clocks differ by a known error, of which they say only within what it lies. Whether
 * its claims are true is known exactly; whoever sees it across hosts may doubt that, and must never be wrong about it.
 */
import { describe, expect, it } from 'vitest';
import { ClockChecker } from '../../shared/checkers/clock.ts';
import type { VerdictKind } from '../../shared/checkers/verdict.ts';
import type { HistoryEvent } from '../../shared/history.ts';
import { nodeId } from '../../shared/protocol.ts';
import { scenarios } from '../../shared/scenario/catalog/index.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';
import { type Duration, later, milliseconds, minus, none, ppm, sum } from '../../shared/time.ts';

const { history } = runScenario(scenarios.find(({ name }) => name === 'convergence') ?? expect.fail());
const leader = history.findLast((event) => event.kind === 'clock.line')?.leader ?? expect.fail();

/** Half of the nodes, and with them the leader or not, are observed by a clock that is ahead by `error`. */
const isThere = (node: number): boolean => node % 2 === 0;
function seen(event: HistoryEvent, error: Duration): HistoryEvent {
  const by = isThere(event.node) ? error : none;
  const shown = { ...event, trueUs: later(event.trueUs, by) };
  if (shown.kind === 'clock.line') return { ...shown, errorUs: minus(shown.errorUs, by) };
  if (shown.kind === 'message.received') return { ...shown, delayUs: shown.delayUs + by - (isThere(shown.from) ? error : none) };
  return shown;
}

/** Whoever follows says that its offset is another by `lie` than it believes. */
const told = (event: HistoryEvent, lie: Duration): HistoryEvent =>
  event.kind === 'clock.line' && event.offsetUs !== null && event.node !== leader ? { ...event, offsetUs: sum(event.offsetUs, lie) } : event;

function verdicts(lie: Duration, error: Duration, within: Duration): Readonly<Record<string, VerdictKind>> {
  const judge = new ClockChecker({ rho: ppm(200) });
  for (const { node } of history) judge.hosts.setHost(nodeId(node), { host: isThere(node) ? 'there' : 'here', within });
  const observed = history.map((event) => seen(told(event, lie), error)).toSorted((a, b) => a.trueUs - b.trueUs);
  for (const event of observed) judge.observe(event);
  return Object.fromEntries(judge.verdicts().map(({ rule, verdict }) => [rule, verdict]));
}

const ms = [0, 0.5, 2, 5, 12, 40, 200].map(milliseconds);

describe('hosts whose clocks differ', () => {
  it('make no claim true or false that is not', () => {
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
    // Both are still said where the claims are clearer than the clocks.
    expect([...found].toSorted()).toEqual(['bug', 'holds', 'inconclusive']);
  });

  it('never find a round of Berkeley guilty, nor a clock that ran back', () => {
    for (const error of ms)
      expect(verdicts(none, error, error)).toMatchObject({ 'clock.monotonic': 'holds', 'berkeley.average': expect.not.stringMatching('bug') });
  });

  it('that vouch for nothing leave every comparison open, and no clock by itself', () => {
    const unknown = Number.POSITIVE_INFINITY as Duration;
    expect(verdicts(none, milliseconds(3), unknown)).toEqual({
      'clock.bound': 'inconclusive',
      'clock.monotonic': 'holds',
      'berkeley.average': 'inconclusive',
    });
  });
});
