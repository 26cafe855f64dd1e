/** The assignments, and the functions that check a program against them. */
import type { Launch } from '../program/process.ts';
import type { Assignment, AssignmentName, Failure, Stage, Trial, TrialOptions, TrialResult } from './types.ts';

export declare const assignments: Readonly<Record<AssignmentName, Assignment>>;

/** The trials of a stage: `seeds` consecutive seeds (default: the stage's) from `firstSeed` (default: 1). The first trial is repeated. */
export declare function trialsOf(
  assignment: Assignment,
  stage: Stage,
  options?: { readonly firstSeed?: number | undefined; readonly seeds?: number | undefined },
): readonly Trial[];

/** Plays one seed of one stage, and checks the run. A failure is complete, but not shrunk. */
export declare function runTrial(trial: Trial, launch: Launch, options?: TrialOptions): TrialResult;

/** Removes faults, then nodes, while the same invariant is violated. The number of runs is bounded. */
export declare function shrinkFailure(failure: Failure, launch: Launch, options?: TrialOptions): Failure;
