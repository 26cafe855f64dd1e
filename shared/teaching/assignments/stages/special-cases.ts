/**
 * The special cases of the built-in stages. Each is aimed at one mistake that a stage's random runs seldom show. It has
 * only faults that the task tells the student to expect. Remove a case that a correct program fails.
 */

import type { StageRules, Trial } from '../types.ts';
import { builtInStages } from './built-in.ts';
import { followerDies, leaderChanges } from './special-clock.ts';
import { lastNode, leaderReturns, twoLeadersDie } from './special-election.ts';
import { loneRequest, longPause, repeatedRequest, waiterRestarts } from './special-mutex.ts';
import type { SpecialCase } from './stage.ts';

/** A stage has at most as many cases as it has seeds by default. */
const casesByStage: Readonly<Record<string, readonly SpecialCase[]>> = {
  'cristian/crashes': [leaderChanges('leader')],
  // In this stage, a crashed leader stays down.
  'berkeley/crashes': [followerDies('average')],
  'berkeley/leader-returns': [followerDies('average'), leaderChanges('average')],
  'clock/crashes': [followerDies('range'), leaderChanges('range')],
  'bully/leader-dies': [lastNode],
  'bully/restarts': [leaderReturns],
  'ring/leader-dies': [lastNode],
  'election/leader-dies': [twoLeadersDie],
  'ricart-agrawala/alone': [loneRequest],
  'ricart-agrawala/bad-links': [longPause],
  'ricart-agrawala/restarts': [waiterRestarts, repeatedRequest(1, 3), repeatedRequest(3, 1)],
  'mutex/alone': [loneRequest],
  'mutex/bad-links': [longPause],
};

/** If a lecturer's stage demands a majority, its last node must not lead. */
export const specialCasesOf = ({ source, invariants }: StageRules): readonly SpecialCase[] =>
  (typeof source === 'string' ? (casesByStage[source] ?? []) : []).filter(
    (special) => special !== lastNode || !invariants.includes('election.majority'),
  );

export const describeSpecialCases = (rules: StageRules): readonly string[] => [
  ...new Set(specialCasesOf(rules).map(({ description }) => description)),
];

/**
 * The case that a seed plays after its ordinary run. Seed 1 has the first case, and the cases repeat with the stage's
 * default number of seeds. So that many consecutive seeds play each case once, whichever seed is the first.
 */
export function findSpecialCase({ rules, seed }: Trial): SpecialCase | undefined {
  const stage = typeof rules.source === 'string' ? builtInStages.get(rules.source) : undefined;
  return stage && specialCasesOf(rules)[(seed + stage.seeds - 1) % stage.seeds];
}
