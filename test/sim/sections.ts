/** Runs critical sections in a whole simulated cluster, with a mutual exclusion checker. */

import type { Verdict } from '../../shared/checkers/verdict.ts';
import { uniformDelay } from '../../shared/faults/delay.ts';
import type { HistoryEvent } from '../../shared/history.ts';
import type { Run, Scenario } from '../../shared/scenario/scenario.ts';
import { checkRun } from '../../shared/scenario/scenario.ts';
import { type MeasuredMutex, type MutexExperiment, measureMutex } from '../../shared/sim/measure-mutex.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';
import { milliseconds } from '../../shared/time.ts';

type Options = Pick<MutexExperiment, 'lock' | 'nodes' | 'entries'> & Partial<MutexExperiment>;

export interface Found extends MeasuredMutex {
  /** The invariants that have the verdict `bug`. */
  readonly bugs: readonly string[];
  finding(rule: string): Verdict['verdict'] | undefined;
}

export function sections(options: Options, observe?: (event: HistoryEvent) => void): Found {
  const delay = uniformDelay(milliseconds(5), milliseconds(25));
  const measured = measureMutex({ down: [], delay, loss: 0, runs: 1, seed: 1, ...options }, observe);
  return {
    ...measured,
    bugs: measured.verdicts.flatMap(({ rule, verdict }) => (verdict === 'bug' ? [rule] : [])),
    finding: (rule) => measured.verdicts.find((v) => v.rule === rule)?.verdict,
  };
}

export interface Played {
  readonly run: Run;
  readonly held: boolean;
  finding(rule: string): Verdict['verdict'] | undefined;
}

export function played(scenario: Scenario, seed: number): Played {
  const run = runScenario(scenario, seed);
  const { verdicts, held } = checkRun(run);
  return { run, held, finding: (rule) => verdicts.find((v) => v.rule === rule)?.verdict };
}
