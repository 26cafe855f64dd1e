/** Turns the rules of a stage, which are data, into the functions that check its runs. */
import type { Workload } from '../../../runtime/program/protocol.ts';
import type { Check } from '../checks/check.ts';
import { checkMessageLimit } from '../checks/cost.ts';
import type { AssignmentInvariant } from '../invariants.ts';
import type { StageRules, Trial } from '../types.ts';
import { builtInStages } from './built-in.ts';
import * as rules from './rules.ts';
import { findSpecialCase } from './special-cases.ts';
import type { StagePlan } from './stage.ts';

export type Checks = Partial<Pick<StagePlan, 'checks' | 'algorithmChecks'>>;

const inAllElections = (rule: rules.ElectionRule): readonly rules.Rule[] => [rule('first'), rule('later')];
const rankChecks = { checks: [rules.agreement, ...inAllElections(rules.noEarlyWinner)] };

/** The invariants that `check` can list. */
export const checksByInvariant: Readonly<Record<Workload, Partial<Record<AssignmentInvariant, Checks>>>> = {
  clock: {
    'clock.bound': { checks: [rules.bound] },
    'clock.precision': { checks: [rules.precision('range')] },
    'clock.validity': { checks: [rules.validity('range')] },
    'clock.leader': { checks: [rules.precision('range'), rules.commonTime('leader')] },
    'clock.mean': { checks: [rules.precision('mean'), rules.commonTime('mean')] },
    'clock.median': { checks: [rules.precision('range'), rules.commonTime('median')] },
    'clock.causality': { algorithmChecks: [rules.roundTrip] },
  },
  election: {
    'election.agreement': { checks: [rules.agreement] },
    'election.highest': rankChecks,
    'election.lowest': rankChecks,
    'election.terms': { checks: [rules.terms] },
    'election.majority': { checks: rules.majority },
    'election.termination': { checks: [rules.termination] },
    'election.causality': { algorithmChecks: inAllElections(rules.winnerIsHeard) },
    'bully.announcement': { algorithmChecks: inAllElections(rules.winnerTells) },
    'bully.challenge': { algorithmChecks: inAllElections(rules.losersTakePart) },
    'ring.round': { algorithmChecks: inAllElections(rules.round) },
    'ring.neighbours': { checks: [rules.neighbours] },
  },
  mutex: {
    'mutex.exclusion': { checks: [rules.exclusion] },
    'mutex.progress': { checks: [rules.progress] },
    'mutex.causality': { algorithmChecks: [rules.handover] },
    'mutex.permission': { algorithmChecks: [...rules.permission, rules.deferral] },
    'mutex.order': { algorithmChecks: [rules.order] },
    'mutex.no-coordinator': { algorithmChecks: [rules.noCoordinator] },
    'ring.neighbours': { algorithmChecks: [rules.lockNeighbours] },
  },
  logical: { 'logical.lamport': { checks: rules.lamportRules }, 'logical.vector': { checks: rules.vectorRules } },
};

/** What an ordinary run of the stage is checked for, without the limit on messages. */
export const ordinaryChecksOf = ({ workload, source, invariants }: StageRules): readonly Checks[] => [
  (typeof source === 'string' && builtInStages.get(source)) || {},
  ...invariants.flatMap((name) => checksByInvariant[workload][name] ?? []),
];

export function checksOf(trial: Trial): Readonly<Record<keyof Checks, readonly Check[]>> {
  const special = trial.isSpecialCase && findSpecialCase(trial);
  const parts = special ? [special] : ordinaryChecksOf(trial.rules);
  const { messages } = trial.rules;
  const limits = special || messages === undefined ? [] : [checkMessageLimit(messages)];
  const listChecks = (kind: keyof Checks): readonly Check[] =>
    parts.flatMap((part) => part[kind] ?? []).map(({ check }) => check);
  return { checks: [...listChecks('checks'), ...limits], algorithmChecks: listChecks('algorithmChecks') };
}
