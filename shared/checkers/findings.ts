/**
 * Decides the verdict of an invariant from its violations. The most severe violation decides. Of the expected
 * ones, the first that followed the latest fault is reported, because the user asks about what they did last.
 *
 * - A violation is expected if it is explained: an assumption of the invariant was broken for the nodes involved,
 *   recently or with lasting damage.
 * - It is a bug if its premises are shown to hold. For safety, the cluster has recovered from every earlier failure of
 *   those assumptions, for any node. For progress, the cluster was calm for the whole time limit.
 * - Any other violation is inconclusive.
 *
 * An invariant without a violation is at risk while one of its assumptions is broken, and holds again afterwards.
 */

import type { Assumption } from '../core/assumptions.ts';
import type { NodeId } from '../core/protocol.ts';
import { clause, type Text } from '../core/text/clause.ts';
import type { TrueTime } from '../core/time.ts';
import type { HistoryEvent } from '../runtime/history.ts';
import { type BrokenAssumption, type BrokenAssumptions, type Cause, isInferredRestart } from './broken-assumptions.ts';
import type { Calm, CalmLevel } from './calm.ts';
import type { Faults } from './faults.ts';
import { maxRetainedViolations, recurrenceGap } from './limits.ts';
import { listPossibleCauses } from './possible-causes.ts';
import {
  dataOf,
  type Evidence,
  type FindingKind,
  type Judgement,
  moreSevere,
  observerAssumptions,
  type Verdict,
  type VerdictCause,
  type VerdictKind,
  verdictOf,
} from './verdict.ts';

export interface Violation extends Cause {
  readonly kind: FindingKind;
  /** For a missed time limit: how calm the cluster must have been since `since`. */
  readonly calm?: CalmLevel;
  /** A second possible cause, tried if the first explains nothing. */
  readonly or?: Cause | undefined;
  /** Where else to look for possible causes. It has no effect on the verdict. */
  readonly alsoPossible?: Cause & { readonly calm: CalmLevel };
  /** The cause, if the checker knows it, or the reason why the checker cannot decide whether this is a violation. */
  readonly unsure?: BrokenAssumption | undefined;
  /** When it became a violation, if that was before `at`. A later fault has only prolonged it. */
  readonly beganAt?: TrueTime;
  /** If a false suspicion is the cause, it is best named as that of this node about this peer. */
  readonly suspicion?: readonly [by: NodeId, of: NodeId];
  /** Whether it is recorded again while it lasts, with the same `proof`. The last record has its whole length. */
  readonly grows?: boolean;
  readonly description: Text;
  readonly proof: readonly HistoryEvent[];
}

export interface Premises {
  readonly brokenAssumptions: BrokenAssumptions;
  readonly calm: Pick<Calm, 'findDisturbance' | 'listDisturbances' | 'recoveredSince' | 'conflictsAt'>;
  readonly faults: Faults;
  /** See `ObserverLimits`. */
  readonly areFaultsLocal: boolean;
  /** A fault before `at` from which the invariant does not recover. */
  readonly findLastingDamage: (at: TrueTime) => BrokenAssumption | undefined;
  /** Whether verdicts are shown while the run goes on. A bug that was shown must then not vanish when it ends. */
  readonly isWatched?: () => boolean;
}

interface Finding {
  readonly verdict: VerdictKind;
  readonly violation: Violation | undefined;
  readonly cause: BrokenAssumption | undefined;
  readonly possibleCauses?: readonly BrokenAssumption[];
}

/** The assumptions of every invariant. */
const commonAssumptions: readonly Assumption[] = ['unique-ids', ...observerAssumptions];
/** Without these, the order of events or the node that caused them is unknown. */
const orderingAssumptions: readonly Assumption[] = ['unique-ids', 'common-time'];

export class Findings {
  readonly #invariant: string;
  #assumptions: readonly Assumption[];
  readonly #premises: Premises;
  #findings: readonly Finding[] = [];
  #count = 0;
  /** The finding that was recorded last, and the last two different times of a violation. */
  #latest: Finding | undefined;
  #lastAt = Number.NEGATIVE_INFINITY;
  #previousAt = Number.NEGATIVE_INFINITY;

  constructor(invariant: string, assumptions: readonly Assumption[], premises: Premises) {
    this.#invariant = invariant;
    this.#assumptions = assumptions;
    this.#premises = premises;
  }

  get count(): number {
    return this.#count;
  }

  /** Replaces the invariant's assumptions after an algorithm switch. */
  setAssumptions(assumptions: readonly Assumption[]): void {
    this.#assumptions = assumptions;
  }

  /** Records a violation that happens now, and returns its verdict so far. */
  record(violation: Violation): VerdictKind {
    const before = this.#lastAt;
    if (violation.at > this.#lastAt) {
      this.#previousAt = this.#lastAt;
      this.#lastAt = violation.at;
    }
    if (this.#count === 0) this.#premises.brokenAssumptions.listen((broken) => this.#reconsider(broken));
    this.#count += 1;
    const finding = this.#judge(violation);
    const isNewOccasion = violation.at - before > recurrenceGap && (finding.cause?.from ?? before) > before;
    if (isNewOccasion && finding.verdict === 'expected-violation')
      this.#findings = this.#findings.filter(({ verdict }) => verdict !== finding.verdict);
    if (violation.grows && finding.verdict === 'expected-violation')
      this.#findings = this.#findings.map((one) =>
        one.verdict === finding.verdict && one.violation?.proof[0] === violation.proof[0] ? { ...one, violation } : one,
      );
    const room = finding.verdict === 'expected-violation' ? 1 : maxRetainedViolations;
    const isKept = this.#findings.filter(({ verdict }) => verdict === finding.verdict).length < room;
    this.#latest = isKept ? this.#withPossibleCauses(finding) : finding;
    if (isKept) this.#findings = [...this.#findings, this.#latest];
    return finding.verdict;
  }

  /**
   * Records a violation that one event causes. If the event is wrong only because of an earlier event, `after` is that
   * earlier event.
   */
  recordEvent(
    event: HistoryEvent,
    kind: FindingKind,
    description: Text,
    { after, ...more }: Partial<Violation> & { readonly after?: HistoryEvent | undefined } = {},
  ): VerdictKind {
    const proof = after === undefined ? [event] : [after, event];
    return this.record({ kind, at: event.trueUs, since: (after ?? event).trueUs, description, proof, ...more });
  }

  /** Returns the text if there was no violation, and an empty string otherwise. */
  ifNoViolation<T extends Text>(text: T): T | string {
    return this.#count === 0 ? text : '';
  }

  /**
   * `summary` describes what was observed. The `ongoing` violations are those at this moment. Asking records none of
   * them, except a bug that is watched. `risk` is a broken assumption that only the checker knows of.
   */
  verdict(at: TrueTime, summary: Text, ongoing?: readonly Violation[], risk?: BrokenAssumption): Verdict {
    const lasting =
      ongoing === undefined ? this.#findRecurring(at) : mostSevere(ongoing.map((one) => this.#recall(one)));
    const current = lasting?.possibleCauses ? lasting : lasting && this.#withPossibleCauses(lasting);
    const newest = ongoing !== undefined && current?.verdict === 'expected-violation' ? [current] : [];
    const worst = mostSevere([...newest, ...this.#findings, ...(current ? [current] : [])]);
    if (current?.verdict === 'bug' && current.violation?.at === at && at > this.#lastAt && this.#premises.isWatched?.())
      this.record(current.violation);
    return this.#verdictOf(worst ?? this.#judgeRisk(at, risk), summary, {
      ...(worst && { lastUs: current && ongoing ? at : this.#lastAt }),
      ...(current && { ongoing: this.#describe(current, summary) }),
    });
  }

  /**
   * Returns the verdict, or nothing if the verdict would be `holds` although no case was checked. `checked` counts the
   * cases, such as entries or terms.
   */
  verdicts(at: TrueTime, checked: number, summary: Text, ongoing?: readonly Violation[]): readonly Verdict[] {
    const found = this.verdict(at, summary, ongoing);
    return checked === 0 && found.verdict === 'holds' ? [] : [found];
  }

  /** The verdict on one finished case, such as an election, whose `broken` assumption the checker finds itself. */
  verdictOnCase(summary: Text, violation: Violation | undefined, broken: BrokenAssumption | undefined): Verdict {
    return violation === undefined
      ? this.#verdictOf(findingOf(undefined, broken), summary, {})
      : this.#verdictOf(this.#withPossibleCauses(this.#judge({ ...violation, unsure: broken })), summary, {
          lastUs: violation.at,
        });
  }

  #verdictOf(finding: Finding, summary: Text, present: Pick<Verdict, 'lastUs' | 'ongoing'>): Verdict {
    const { violation, cause, possibleCauses = [] } = finding;
    const proof = [...new Set([cause, ...possibleCauses, violation].flatMap((one) => one?.proof ?? []))];
    return verdictOf({
      rule: this.#invariant,
      ...this.#describe(finding, summary),
      isViolated: violation !== undefined,
      ...(violation && { summary: String(summary) }),
      ...present,
      ...(proof.length > 0 && { evidence: proof.toSorted((a, b) => a.trueUs - b.trueUs).map(evidenceOf) }),
    });
  }

  #findRecurring(at: TrueTime): Finding | undefined {
    return Math.max(at - this.#lastAt, this.#lastAt - this.#previousAt) <= recurrenceGap ? this.#latest : undefined;
  }

  /** A violation that was recorded keeps its finding, because the record of its cause may be gone by now. */
  #recall(violation: Violation): Finding {
    return [this.#latest, ...this.#findings].find((one) => one?.violation === violation) ?? this.#judge(violation);
  }

  #describe({ verdict, violation, cause: recorded, possibleCauses = [] }: Finding, summary: Text): Judgement {
    const cause = recorded && this.#premises.faults.presumedCrashes.correct(recorded);
    const finding = violation?.description ?? summary;
    const conflict = cause && this.#findConflict(cause, violation);
    const named =
      cause && conflict ? { ...cause, description: clause`${cause.description}; ${conflict.description}` } : cause;
    const listed: readonly BrokenAssumption[] = conflict ? [conflict, ...possibleCauses] : possibleCauses;
    return {
      verdict,
      finding: String(finding),
      ...dataOf(finding),
      ...(named && { cause: verdictCauseOf(named) }),
      ...(possibleCauses.length > 0 && {
        possibleCauses: listed.map((one) => ({ ...verdictCauseOf(one), atUs: one.from })),
      }),
      ...(violation && { kind: violation.kind, atUs: violation.at }),
    };
  }

  /** The settings that make this cause likely, unless they are the cause. */
  #findConflict(cause: BrokenAssumption, violation: Violation | undefined): BrokenAssumption | undefined {
    const conflicts = this.#premises.calm.conflictsAt(violation?.calm ?? 'led');
    const conflict =
      conflicts.find(({ assumption }) => assumption === cause.assumption) ?? (violation?.calm && conflicts[0]);
    return conflicts.some(({ description }) => description === cause.description) ? undefined : conflict;
  }

  #judge(violation: Violation): Finding {
    const cause = this.#findCause(violation);
    if (cause !== undefined) return findingOf(violation, cause);
    const doubt = this.#findUnprovedPremise(violation);
    return { verdict: doubt === undefined ? 'bug' : 'inconclusive', violation, cause: doubt };
  }

  #findCause(violation: Violation): BrokenAssumption | undefined {
    const explain = (one: Violation): BrokenAssumption | undefined =>
      this.#explain(one, one.calm && this.#premises.calm.findDisturbance(one.calm, this.#scopeOf(one)));
    const { beganAt } = violation;
    const cause = explain(violation);
    if (cause === undefined || beganAt === undefined || cause.from <= beganAt) return cause;
    const first = explain(beginningOf(violation));
    return first === undefined || observerAssumptions.includes(first.assumption) ? cause : first;
  }

  /** When and where the cluster had to be calm. */
  #scopeOf(violation: Cause): Cause {
    const { at, since, overBy } = violation;
    return this.#premises.areFaultsLocal ? violation : { at, since, overBy };
  }

  /** This is too slow to do for every violation, so it is done for those that are kept or shown. */
  #withPossibleCauses(finding: Finding): Finding {
    const { verdict, violation, cause } = finding;
    if (verdict !== 'expected-violation' || violation === undefined || cause === undefined) return finding;
    const { brokenAssumptions, calm } = this.#premises;
    const listBroken = (scope: Cause): readonly BrokenAssumption[] =>
      brokenAssumptions.listExplanations(scope.assumptions ?? this.#assumptions, scope);
    const beginning = beginningOf(violation);
    const disturbed = violation.alsoPossible ?? beginning;
    const others = [
      ...listBroken(beginning),
      ...(beginning.or ? listBroken(beginning.or) : []),
      ...(disturbed.calm ? calm.listDisturbances(disturbed.calm, this.#scopeOf(disturbed)) : []),
    ];
    const updated = this.#premises.faults.presumedCrashes.correct(cause);
    const real = isInferredRestart(updated) ? others.find((other) => !isInferredRestart(other)) : undefined;
    const possibleCauses = listPossibleCauses(real ?? updated, others, beginning.at, this.#premises);
    // `cause` is the fault that began last, as it is among the faults of nodes and links.
    const lastClockFault = cause.size && possibleCauses.findLast(({ size }) => size !== undefined);
    return { ...finding, cause: real ?? lastClockFault ?? cause, possibleCauses };
  }

  /**
   * An assumption that is still broken is the best explanation. Any broken assumption of the invariant is better than
   * missing or late events, so those come last.
   */
  #explain({ unsure, or, ...violation }: Violation, disturbance?: BrokenAssumption): BrokenAssumption | undefined {
    const { brokenAssumptions, findLastingDamage } = this.#premises;
    // The node whose event completed the violation comes first.
    const involved = violation.proof.map(({ node }) => node).reverse();
    const findBroken = (of?: readonly Assumption[]): BrokenAssumption | undefined => {
      const search = (cause: Cause): BrokenAssumption | undefined =>
        brokenAssumptions.findExplanation(of ?? cause.assumptions ?? this.#assumptions, cause, involved);
      return search(violation) ?? (or && search(or));
    };
    const { at } = violation;
    const own = findBroken();
    const damage = findLastingDamage(at);
    const first =
      disturbance === undefined || (own !== undefined && own.until >= at) ? (own ?? damage) : (damage ?? disturbance);
    const real = first && isInferredRestart(first) && own !== undefined && !isInferredRestart(own) ? own : first;
    const best = real && (this.#findDecisiveSuspicion(violation, real) ?? real);
    // No event records a setting or a planned fault, so its effect is the evidence.
    const shown = best?.proof.length === 0 ? { ...best, proof: own?.proof ?? [] } : best;
    return unsure ?? findBroken(orderingAssumptions) ?? shown ?? findBroken(observerAssumptions);
  }

  /** That suspicion is a better cause than any other one, and than a fault that began only while it lasted. */
  #findDecisiveSuspicion({ at, since, suspicion }: Violation, found: BrokenAssumption): BrokenAssumption | undefined {
    const isSuspicion = found.assumption === 'accurate-detector';
    if (suspicion === undefined || observerAssumptions.includes(found.assumption)) return undefined;
    const isDecisive = ({ of, from, until }: BrokenAssumption): boolean =>
      of.join() === suspicion.join() && (isSuspicion || (from <= since && since < found.from && found.from <= until));
    return this.#premises.brokenAssumptions.findExplanation(['accurate-detector'], { at, since }, [], isDecisive);
  }

  #findUnprovedPremise(violation: Violation): BrokenAssumption | undefined {
    const { brokenAssumptions, calm, areFaultsLocal } = this.#premises;
    const { at, since, or } = violation;
    if (violation.calm !== undefined) return calm.findDisturbance(violation.calm, { since, at });
    const recovered = Math.min(since, calm.recoveredSince(at)) as TrueTime;
    const findBroken = (cause: Cause): BrokenAssumption | undefined =>
      brokenAssumptions.findExplanation(cause.assumptions ?? this.#assumptions, {
        ...(areFaultsLocal && cause),
        at,
        since: recovered,
      });
    return findBroken(violation) ?? (or && findBroken(or));
  }

  /** A record that arrives late may explain an earlier violation, or explain a safety violation better. */
  #reconsider({ from }: BrokenAssumption): void {
    const reconsider = (finding: Finding): Finding => {
      const { violation } = finding;
      const cause = violation !== undefined && from <= violation.at ? this.#explain(violation) : undefined;
      if (cause === undefined) return this.#namesDisprovedCrash(finding) ? this.#withPossibleCauses(finding) : finding;
      const explained = findingOf(violation, cause);
      const isBetter =
        moreSevere(explained, finding) === finding ||
        (explained.verdict === finding.verdict && violation?.calm === undefined);
      return this.#withPossibleCauses(isBetter ? explained : finding);
    };
    this.#findings = this.#findings.map(reconsider);
    this.#latest &&= reconsider(this.#latest);
  }

  #namesDisprovedCrash({ cause, possibleCauses = [] }: Finding): boolean {
    const { presumedCrashes } = this.#premises.faults;
    return [cause, ...possibleCauses].some((one) => one?.proof.some((event) => presumedCrashes.isDisproved(event)));
  }

  #judgeRisk(at: TrueTime, risk: BrokenAssumption | undefined): Finding {
    const { brokenAssumptions } = this.#premises;
    const instant = { since: at, at };
    const cause =
      brokenAssumptions.findExplanation(commonAssumptions, instant) ??
      risk ??
      brokenAssumptions.findExplanation(this.#assumptions, instant, [], ({ isClusterStart }) => !isClusterStart) ??
      // Missing events may hide a violation, however long ago they were lost.
      brokenAssumptions.findFirst('complete-history');
    return findingOf(undefined, cause);
  }
}

function beginningOf(violation: Violation): Violation {
  const { beganAt: at, or } = violation;
  return at === undefined ? violation : { ...violation, at, or: or && { ...or, at } };
}

function findingOf(violation: Violation | undefined, cause: BrokenAssumption | undefined): Finding {
  if (cause === undefined) return { verdict: 'holds', violation, cause };
  if (observerAssumptions.includes(cause.assumption)) return { verdict: 'inconclusive', violation, cause };
  return { verdict: violation ? 'expected-violation' : 'at-risk', violation, cause };
}

const verdictCauseOf = ({ assumption, description }: BrokenAssumption): VerdictCause => ({
  assumption,
  description: String(description),
  ...dataOf(description),
});

const mostSevere = (findings: readonly Finding[]) => findings.reduce<Finding | undefined>(moreSevere, undefined);

const evidenceOf = ({ node, incarnation, seq, kind, trueUs }: HistoryEvent): Evidence => ({
  node,
  incarnation,
  seq,
  kind,
  trueUs,
});
