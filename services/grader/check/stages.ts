/**
 * Checks a program against the stages of an assignment, in order. A stage is a set of trials, and a trial is one
 * simulated run with one seed. The result does not depend on the number of threads.
 */
import { isRepeatable } from '../../../shared/teaching/assignments/failure.ts';
import { trialsOf } from '../../../shared/teaching/assignments/stage-trials.ts';
import type { Assignment, Failure, Stage, Trial } from '../../../shared/teaching/assignments/types.ts';
import type { TrialPlayer } from './pool.ts';

export interface CheckPlan {
  readonly assignment: Assignment;
  readonly stages: readonly Stage[];
  readonly firstSeed: number;
  /** The number of seeds in each stage. If it is `undefined`, each stage uses its own default. */
  readonly seeds: number | undefined;
  /** Whether the check gives a score: it goes on after a failed stage, and tries again after a late answer. */
  readonly keepsGoing: boolean;
  readonly shrinks: boolean;
}

export interface StageResult {
  readonly stage: Stage;
  readonly seeds: number;
  readonly status: 'passed' | 'failed' | 'not-run';
  /** The failure with the lowest seed. */
  readonly failure?: Failure;
  /** What the program printed at a start without any seed, if that start failed too. */
  readonly startOutput?: string;
  /** The type and the line of the program's error, for a report with secret seeds. */
  readonly crash?: string | undefined;
}

export interface CheckObserver {
  onProgress?(text: string): void;
  /** `all` includes the stages that have not been run yet. */
  onStage?(result: StageResult, all: readonly StageResult[]): void;
}

export const initialResults = ({ stages, seeds }: CheckPlan): readonly StageResult[] =>
  stages.map((stage) => ({ stage, seeds: seeds ?? stage.seeds, status: 'not-run' }));

export const countPassed = (results: readonly StageResult[]): number =>
  results.filter(({ status }) => status === 'passed').length;

/** Points have two decimals, so the rounding removes only the error of binary fractions. */
const sumPoints = (results: readonly StageResult[]): number =>
  Math.round(100 * results.reduce((total, { stage }) => total + stage.points, 0)) / 100;

export const pointsOf = ({ stage, status }: StageResult): number => (status === 'passed' ? stage.points : 0);

export const scoreOf = (results: readonly StageResult[]): { readonly score: number; readonly maxScore: number } => ({
  score: sumPoints(results.filter(({ status }) => status === 'passed')),
  maxScore: sumPoints(results),
});

export async function checkStages(
  plan: CheckPlan,
  player: TrialPlayer,
  observer: CheckObserver = {},
): Promise<readonly StageResult[]> {
  const results = [...initialResults(plan)];
  for (const [index, { stage, seeds }] of results.entries()) {
    const trials = trialsOf(plan.assignment, stage, { firstSeed: plan.firstSeed, seeds });
    let failure = await findFirstFailure(trials, player, (passed) =>
      observer.onProgress?.(`${stage.name}: ${passed} of ${seeds} seeds`),
    );
    if (failure !== undefined && plan.shrinks && isRepeatable(failure)) {
      observer.onProgress?.(`${stage.name}: looking for a smaller run that fails too`);
      failure = await player.shrink(failure);
    }
    const result: StageResult =
      failure === undefined ? { stage, seeds, status: 'passed' } : { stage, seeds, status: 'failed', failure };
    results[index] = result;
    observer.onStage?.(result, [...results]);
    if (failure !== undefined && !plan.keepsGoing) break;
  }
  return results;
}

/**
 * Trials finish in any order, but their results are read in the order of their seeds. No trial starts after one has
 * failed.
 */
async function findFirstFailure(
  trials: readonly Trial[],
  player: TrialPlayer,
  onPassed: (count: number) => void,
): Promise<Failure | undefined> {
  const started: Promise<Failure | undefined>[] = [];
  let hasFailed = false;

  function startNext(): void {
    const trial = trials[started.length];
    if (trial === undefined || hasFailed) return;
    const outcome = player.play(trial);
    started.push(outcome);
    const stop = (): void => {
      hasFailed = true;
    };
    outcome.then((failure) => (failure === undefined ? startNext() : stop()), stop);
  }

  for (let count = 0; count < player.size; count++) startNext();
  for (const [passed, outcome] of started.entries()) {
    onPassed(passed);
    const failure = await outcome;
    if (failure !== undefined) return failure;
  }
  return undefined;
}
