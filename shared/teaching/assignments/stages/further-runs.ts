/**
 * The further runs, which are played after a program has passed every stage of one of Lockstep's own assignments. A
 * released stage never becomes stricter, so a failure in these runs is only a warning. A run has only faults that the
 * task tells the student to expect, or its description says so. Remove a run that a correct program fails.
 */

import type { Assignment, Stage } from '../types.ts';
import { followerDies, leaderChanges } from './further-clock.ts';
import { candidateRestarts, lastNode, leaderReturns, twoLeadersDie, unnoticedCrash } from './further-election.ts';
import { longPause, repeatedRequest, waiterRestarts } from './further-mutex.ts';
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
  ['ricart-agrawala', [longPause, waiterRestarts, repeatedRequest]],
  ['mutex', [longPause]],
  ['token-ring', [longPause]],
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
