/** Runs the experiment of `lockstep simulate` on all cores, and prints its result, which is partial after Ctrl-C. */

import { isFailure, type Verdict } from '../../../../shared/checkers/verdict.ts';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { sumOf } from '../../../../shared/simulation/simulator/batches.ts';
import { exitCodes, usageFailure } from '../../../common/cli/failure.ts';
import { runLongTask } from '../../../common/cli/long-task.ts';
import { chooseThreadCount, type JobsFlag, jobsOf } from '../../../common/threads/threads.ts';
import { runJob } from '../../parallel/run-job.ts';
import { type BatchResults, batchesOf, job, type Simulation } from '../../parallel/simulate-job.ts';
import { maxSteps } from '../../runner/simulated.ts';

export interface RunFlags extends JobsFlag {
  readonly runs: number;
  readonly seed: number;
  readonly json?: boolean;
}

interface Report<Batch, Measured> {
  /** The options that set the size of the experiment. */
  readonly sizeOptions: string;
  combine(batches: readonly Batch[]): Measured;
  format(measured: Measured): readonly string[];
}

function checkSize(steps: number, sizeOptions: string): void {
  const millions = (count: number): string => `${Math.ceil(count / 1e6).toLocaleString('en')} million`;
  if (steps > maxSteps)
    throw usageFailure(
      `this experiment is too large: it takes about ${millions(steps)} steps, and the limit is ${millions(maxSteps)}; lower ${sizeOptions}`,
    );
}

/** Returns the result, or `undefined` if it is partial. */
export async function simulateRuns<S extends Simulation, Measured extends { readonly verdicts: readonly Verdict[] }>(
  simulation: S,
  flags: RunFlags,
  { sizeOptions, combine, format }: Report<BatchResults[S['kind']], Measured>,
): Promise<Measured | undefined> {
  const { steps } = simulation;
  checkSize(steps, sizeOptions);
  const results: BatchResults[S['kind']][] = [];
  const runs = pluralise(flags.runs, 'run');
  const isComplete = await runLongTask(flags, (task) =>
    runJob(job, simulation, {
      threads: chooseThreadCount({ parts: batchesOf(simulation).length, steps }, jobsOf(flags)),
      task,
      describe: () => `Simulating ${runs}`,
      onResult: (batch) => results.push(batch as BatchResults[S['kind']]),
    }),
  );
  if (isComplete) {
    const measured = combine(results);
    console.log(flags.json === true ? JSON.stringify(measured) : format(measured).join('\n'));
    process.exitCode = exitCodeOf(measured.verdicts);
    return measured;
  }
  // An unfinished run would distort the figures of the finished ones, so it is shown only if there is nothing else.
  const finishedRuns = sumOf(results, (batch) => batch.runs);
  const shown = finishedRuns > 0 ? results.filter((batch) => batch.runs > 0) : results.slice(0, 1);
  const measured = shown.length === 0 ? undefined : combine(shown);
  const caveat = measured === undefined ? ' Nothing was measured.' : ' The figures cover the start of one run.';
  const note = finishedRuns > 0 ? '' : caveat;
  const lines = [
    `Partial result: interrupted after ${finishedRuns} of ${runs}.${note}`,
    ...(measured === undefined ? [] : format(measured)),
  ];
  console.log(
    flags.json === true
      ? JSON.stringify({ seed: flags.seed, verdicts: [], ...measured, partial: true, finishedRuns })
      : lines.join('\n'),
  );
  process.exitCode = exitCodes.interrupted;
  return undefined;
}

export const exitCodeOf = (verdicts: readonly Pick<Verdict, 'verdict'>[]): number =>
  verdicts.some(isFailure) ? exitCodes.failed : exitCodes.success;
