/**
 * Runs the candidate timelines of a model checker's counterexample in the simulator, until one violates the same
 * invariant as the counterexample.
 */
import type { Verdict } from '../../checkers/verdict.ts';
import { checkRun, type Scenario } from '../../scenarios/scenario.ts';
import { runScenario } from '../simulator/run-scenario.ts';
import type { Timeline } from './replay.ts';

/** The BSD `timed` election waits for random times, which depend on the seed. So this many seeds are tried for it. */
const seeds = 20;

export interface Reproduction {
  readonly timeline: Timeline;
  readonly seed: number;
  readonly verdicts: readonly Verdict[];
}

/** Returns the first run that violates `rule`, or a sentence that says why there is none. */
export function reproduce(
  rule: string,
  timelines: readonly Timeline[],
  build: (timeline: Timeline) => Scenario,
): Reproduction | string {
  if (timelines.length === 0)
    return 'the model checker lets timers expire in any order, and with their real lengths they cannot expire in this order';
  for (const timeline of timelines) {
    const scenario = build(timeline);
    for (let seed = 1; seed <= (scenario.election?.algorithm === 'timed' ? seeds : 1); seed++) {
      const { verdicts } = checkRun(runScenario({ ...scenario, seed }));
      const found = verdicts.find((verdict) => verdict.rule === rule)?.verdict;
      if (found === 'expected-violation' || found === 'bug') return { timeline, seed, verdicts };
    }
  }
  return `the model checker runs the algorithm alone. Whole nodes also detect failures and recover from them, and they did not violate ${rule} in these steps`;
}
