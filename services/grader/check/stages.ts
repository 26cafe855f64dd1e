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
  const trialsIn = ({ stage, seeds }: StageResult): readonly Trial[] =>
    trialsOf(plan.assignment, stage, { firstSeed: plan.firstSeed, seeds });
  // Each further thread must load the simulator and start the programs, which a few more trials do not repay.
  const threads = Math.min(player.size, Math.max(...results.map(({ seeds }) => seeds)));
  const startTrials = (trials: Iterator<Trial, undefined>): Outcomes => playAhead(trials, player, threads);
  // If the first failure ends the check, a free thread need not wait for the end of a stage.
  const ofAllStages = plan.keepsGoing ? undefined : startTrials(results.values().flatMap(trialsIn));
  for (const [index, pending] of results.entries()) {
    const { stage, seeds } = pending;
    const outcomes = ofAllStages ?? startTrials(trialsIn(pending).values());
    let failure: Failure | undefined;
    for (let passed = 0; passed < seeds && failure === undefined; passed++) {
      observer.onProgress?.(`${stage.name}: ${passed} of ${seeds} seeds`);
      failure = await outcomes.next().value;
    }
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

type Outcomes = ArrayIterator<Promise<Failure | undefined>>;

/**
 * Trials finish in any order, but their outcomes come in the order of `trials`. Wait for each before you take the next.
 * No trial starts after one has failed.
 */
function playAhead(trials: Iterator<Trial, undefined>, player: TrialPlayer, threads: number): Outcomes {
  const started: Promise<Failure | undefined>[] = [];
  let hasFailed = false;

  function startNext(): void {
    const trial = trials.next().value;
    if (trial === undefined || hasFailed) return;
    const outcome = player.play(trial);
    started.push(outcome);
    const stop = (): void => {
      hasFailed = true;
    };
    outcome.then((failure) => (failure === undefined ? startNext() : stop()), stop);
  }

  for (let count = 0; count < threads; count++) startNext();
  return started.values();
}
