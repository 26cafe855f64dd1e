/** Runs critical sections in a whole simulated cluster, with a mutual exclusion checker. */

import { isFailure, type Verdict } from '../../../shared/checkers/verdict.ts';
import { milliseconds } from '../../../shared/core/time.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import type { Run, Scenario } from '../../../shared/scenarios/scenario.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import type { MeasuredMutex, MutexExperiment } from '../../../shared/simulation/simulator/measure-mutex.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { measureMutex } from './measure.ts';

type Options = Pick<MutexExperiment, 'lock' | 'nodes' | 'entries'> & Partial<MutexExperiment>;

export interface SectionsResult extends MeasuredMutex {
  /** The invariants that have the verdict `bug`. */
  readonly bugs: readonly string[];
  verdictOn(rule: string): Verdict['verdict'] | undefined;
}

export function measureSections(options: Options, observe?: (event: HistoryEvent) => void): SectionsResult {
  const delay = uniformDelay(milliseconds(5), milliseconds(25));
  const measured = measureMutex({ down: [], delay, loss: 0, runs: 1, seed: 1, ...options }, observe);
  return {
    ...measured,
    bugs: measured.verdicts.filter(isFailure).map(({ rule }) => rule),
    verdictOn: (rule) => measured.verdicts.find((v) => v.rule === rule)?.verdict,
  };
}

export interface CheckedRun {
  readonly run: Run;
  readonly held: boolean;
  verdictOn(rule: string): Verdict['verdict'] | undefined;
}

export function runAndCheck(scenario: Scenario, seed: number): CheckedRun {
  const run = runScenario(scenario, seed);
  const { verdicts, held } = checkRun(run);
  return { run, held, verdictOn: (rule) => verdicts.find((v) => v.rule === rule)?.verdict };
}
