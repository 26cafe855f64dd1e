/** Each check with the name of its rule. A stage has only these, so the students' instructions can list all it checks. */
import type { Check } from '../checks/check.ts';
import { type ClockTarget, checkPrecisionFor, checkValidity } from '../checks/clock.ts';
import { checkRoundTrip } from '../checks/clock-algorithm.ts';
import { checkBound } from '../checks/clock-bound.ts';
import {
  checkAgreement,
  checkNeighbours,
  checkNoEarlyWinner,
  checkRingCost,
  checkTermination,
  checkTerminationAfterFaults,
  type Elections,
} from '../checks/election.ts';
import {
  checkDecisions,
  checkLosersTakePart,
  checkRound,
  checkWinnerIsHeard,
  checkWinnerTells,
} from '../checks/election-algorithm.ts';
import { checkEvents, checkLamport, checkRecall, checkVector } from '../checks/logical.ts';
import { checkEntryCost, checkExclusion, checkProgress } from '../checks/mutex.ts';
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
import type { RuleName } from '../invariants.ts';

export interface Rule {
  readonly name: RuleName;
  readonly check: Check;
}

/** A rule for the first election, or for the later ones. */
export type ElectionRule = (which: Elections) => Rule;

/** The common times that the built-in stages require. */
export type BuiltInTarget = Extract<ClockTarget, 'leader' | 'average' | 'range'>;

const rule = (name: RuleName, check: Check): Rule => ({ name, check });

export const bound = rule('clock.bound', checkBound);
export const roundTrip = rule('clock.causality', checkRoundTrip);
export const precision = (target: ClockTarget): Rule => rule('clock.precision', checkPrecisionFor(target));
export const validity = (target: BuiltInTarget): Rule =>
  rule(target === 'range' ? 'clock.validity' : `clock.validity/${target}`, checkValidity(target));
/** A lecturer's stage names the common time with an invariant of its own. */
export const commonTime = (target: 'leader' | 'mean' | 'median'): Rule =>
  rule(`clock.${target}`, checkValidity(target, `clock.${target}`));

export const agreement = rule('election.agreement', checkAgreement);
export const termination = rule('election.termination', checkTermination);
export const terminationAfterFaults = rule('election.termination', checkTerminationAfterFaults);
export const terms = rule('election.terms', checkTerms);
export const majority = [rule('election.majority', checkQuorum), rule('election.majority', checkMajoritySide)];
export const neighbours = rule('ring.neighbours', checkNeighbours);
export const ringCost = rule('program.cost/ring', checkRingCost);
/** It is called `election.lowest` if the lowest id wins. */
export const noEarlyWinner: ElectionRule = (which) => rule('election.highest', checkNoEarlyWinner(which));
export const winnerIsHeard: ElectionRule = (which) => rule('election.causality', checkWinnerIsHeard(which));
export const decisions: ElectionRule = (which) => rule('election.causality/successor', checkDecisions(which));
export const winnerTells: ElectionRule = (which) => rule('bully.announcement', checkWinnerTells(which));
export const losersTakePart: ElectionRule = (which) => rule('bully.challenge', checkLosersTakePart(which));
export const round: ElectionRule = (which) => rule('ring.round', checkRound(which));

export const exclusion = rule('mutex.exclusion', checkExclusion);
export const progress = rule('mutex.progress', checkProgress);
export const handover = rule('mutex.causality', checkHandover);
export const permission = [rule('mutex.permission', checkPermission), rule('mutex.permission', checkOwnPermission)];
export const deferral = rule('mutex.permission', checkDeferral);
export const order = rule('mutex.order', checkOrder);
export const noCoordinator = rule('mutex.no-coordinator', checkNoCoordinator);
export const lockNeighbours = rule('ring.neighbours/lock', checkLockNeighbours);
export const entryCost = rule('program.cost/request', checkEntryCost);

const events = rule('logical.events', checkEvents);
const recall = rule('logical.recall', checkRecall);
export const lamportRules = [events, rule('logical.lamport', checkLamport), recall];
export const vectorRules = [events, rule('logical.vector', checkVector), recall];
