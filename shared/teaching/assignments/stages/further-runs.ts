/**
 * The further runs, which are played after a program has passed every stage of one of Lockstep's own assignments. A
 * released stage never becomes stricter, so a failure in these runs is only a warning. A run has only faults that the
 * task tells the student to expect, or its description says so. Remove a run that a correct program fails.
 */

import type { Assignment, Failure, Stage } from '../types.ts';
import { followerDies, leaderChanges } from './further-clock.ts';
import { candidateRestarts, lastNode, leaderReturns, twoLeadersDie, unnoticedCrash } from './further-election.ts';
import { loneRequest, longPause, repeatedRequest, waiterRestarts } from './further-mutex.ts';
import type { StagePlan } from './stage.ts';

const plansByAssignment: ReadonlyMap<string, readonly StagePlan[]> = new Map([
  ['cristian', [leaderChanges('leader')]],
  ['berkeley', [followerDies('average'), leaderChanges('average')]],
  ['clock', [followerDies('range'), leaderChanges('range')]],
  ['bully', [lastNode, leaderReturns, unnoticedCrash]],
  ['ring', [lastNode]],
  ['chang-roberts', [lastNode]],
  ['election', [twoLeadersDie]],
  ['majority-election', [candidateRestarts]],
  ['ricart-agrawala', [loneRequest, longPause, waiterRestarts, repeatedRequest]],
  ['mutex', [loneRequest, longPause]],
  ['token-ring', [loneRequest, longPause]],
]);

const sourceOf = (assignment: string, { name }: StagePlan): string => `further/${assignment}/${name}`;

export const furtherPlansBySource: ReadonlyMap<string, StagePlan> = new Map(
  [...plansByAssignment].flatMap(([assignment, plans]) => plans.map((plan) => [sourceOf(assignment, plan), plan])),
);

/**
 * The further runs, as stages without points. Do not call this for a lecturer's folder, which may have the same name
 * and another task.
 */
export const furtherRunsOf = ({ name, workload, winner = 'any' }: Assignment): readonly Stage[] =>
  (plansByAssignment.get(name) ?? []).map((plan) => ({
    name: plan.name,
    description: plan.description,
    seeds: plan.seeds,
    points: 0,
    isHidden: false,
    rules: { workload, winner, source: sourceOf(name, plan), invariants: [], messages: undefined },
  }));

/**
 * The further runs to play after the stages, of which `failure` is the first to have failed. A lock that never answers a
 * lone request often fails a later stage, for a reason that seems to be another. So that run is played after a failure
 * too, unless the first stage has already shown a lone request without an answer, or a program that does not run.
 */
export function selectFurtherRuns(runs: readonly Stage[], failure: Failure | undefined): readonly Stage[] {
  if (failure === undefined) return runs;
  const isTold = failure.trial.isFirstStage && ['mutex.progress', 'program.protocol'].includes(failure.invariant);
  return isTold ? [] : runs.filter(({ name }) => name === loneRequest.name);
}
