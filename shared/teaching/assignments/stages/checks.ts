/** Turns the rules of a stage, which are data, into the functions that check its runs. */
import type { Workload } from '../../../runtime/program/protocol.ts';
import type { Check } from '../checks/check.ts';
import { checkPrecision, checkPrecisionFor, checkValidity } from '../checks/clock.ts';
import { checkRoundTrip } from '../checks/clock-algorithm.ts';
import { checkBound } from '../checks/clock-bound.ts';
import { checkMessageLimit } from '../checks/cost.ts';
import {
  checkAgreement,
  checkNeighbours,
  checkNoEarlyWinner,
  checkTermination,
  type Elections,
} from '../checks/election.ts';
import { checkLosersTakePart, checkRound, checkWinnerIsHeard, checkWinnerTells } from '../checks/election-algorithm.ts';
import { lamportChecks, vectorChecks } from '../checks/logical.ts';
import { checkExclusion, checkProgress } from '../checks/mutex.ts';
import {
  checkDeferral,
  checkHandover,
  checkLockNeighbours,
  checkNoCoordinator,
  checkOrder,
  checkOwnPermission,
  checkPermission,
} from '../checks/mutex-algorithm.ts';
import { checkMajoritySide, checkQuorum, checkTerms } from '../checks/terms.ts';
import type { AssignmentInvariant } from '../invariants.ts';
import type { Trial } from '../types.ts';
import { builtInStages } from './built-in.ts';
import { findSpecialCase } from './special-cases.ts';
import type { StagePlan } from './stage.ts';

type Checks = Partial<Pick<StagePlan, 'checks' | 'algorithmChecks'>>;

const inAllElections = (...checks: readonly ((which: Elections) => Check)[]): readonly Check[] =>
  checks.flatMap((check) => [check('first'), check('later')]);
const rankChecks = { checks: [checkAgreement, ...inAllElections(checkNoEarlyWinner)] };

/** The invariants that a stage can list under `check`. */
export const checksByInvariant: Readonly<Record<Workload, Partial<Record<AssignmentInvariant, Checks>>>> = {
  clock: {
    'clock.bound': { checks: [checkBound] },
    'clock.precision': { checks: [checkPrecision] },
    'clock.validity': { checks: [checkValidity('range')] },
    'clock.leader': { checks: [checkPrecision, checkValidity('leader', 'clock.leader')] },
    'clock.mean': { checks: [checkPrecisionFor('mean'), checkValidity('mean', 'clock.mean')] },
    'clock.median': { checks: [checkPrecision, checkValidity('median', 'clock.median')] },
    'clock.causality': { algorithmChecks: [checkRoundTrip] },
  },
  election: {
    'election.agreement': { checks: [checkAgreement] },
    'election.highest': rankChecks,
    'election.lowest': rankChecks,
    'election.terms': { checks: [checkTerms] },
    'election.majority': { checks: [checkQuorum, checkMajoritySide] },
    'election.termination': { checks: [checkTermination] },
    'election.causality': { algorithmChecks: inAllElections(checkWinnerIsHeard) },
    'bully.announcement': { algorithmChecks: inAllElections(checkWinnerTells) },
    'bully.challenge': { algorithmChecks: inAllElections(checkLosersTakePart) },
    'ring.round': { algorithmChecks: inAllElections(checkRound) },
    'ring.neighbours': { checks: [checkNeighbours] },
  },
  mutex: {
    'mutex.exclusion': { checks: [checkExclusion] },
    'mutex.progress': { checks: [checkProgress] },
    'mutex.causality': { algorithmChecks: [checkHandover] },
    'mutex.permission': { algorithmChecks: [checkPermission, checkOwnPermission, checkDeferral] },
    'mutex.order': { algorithmChecks: [checkOrder] },
    'mutex.no-coordinator': { algorithmChecks: [checkNoCoordinator] },
    'ring.neighbours': { algorithmChecks: [checkLockNeighbours] },
  },
  logical: { 'logical.lamport': { checks: lamportChecks }, 'logical.vector': { checks: vectorChecks } },
};

export function checksOf(trial: Trial): Required<Checks> {
  const special = trial.isSpecialCase && findSpecialCase(trial);
  if (special) return special;
  const { workload, source, invariants, messages } = trial.rules;
  const parts: readonly Checks[] = [
    (typeof source === 'string' && builtInStages.get(source)) || {},
    ...invariants.flatMap((name) => checksByInvariant[workload][name] ?? []),
    { checks: messages === undefined ? [] : [checkMessageLimit(messages)] },
  ];
  return {
    checks: parts.flatMap(({ checks = [] }) => checks),
    algorithmChecks: parts.flatMap(({ algorithmChecks = [] }) => algorithmChecks),
  };
}
