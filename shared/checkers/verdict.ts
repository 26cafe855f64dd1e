/**
 * Derives every verdict from the violations of an invariant and the assumptions that were broken.
 *
 * A violation is expected only if an assumption of the invariant was broken before the violation, for the nodes involved, and recently enough to be
 * the cause. Otherwise the violation is a bug. An invariant without a violation is at risk while one of its assumptions is broken, and holds again
 * afterwards. The most severe violation decides the verdict, not the first.
 */
import type { HistoryEvent } from '../history.ts';
import { type Assumption, assumptions as statements } from '../model/assumptions.ts';
import type { TrueTime } from '../time.ts';
import type { BrokenAssumption, BrokenAssumptions, Cause } from './broken-assumptions.ts';

export type VerdictKind = 'holds' | 'at-risk' | 'expected-violation' | 'inconclusive' | 'bug';

/** A reference to an event in the history. `seq` counts within one incarnation of the node. */
export interface Evidence {
  readonly node: number;
  readonly incarnation: number;
  readonly seq: number;
  readonly kind: string;
  readonly trueUs: number;
}

export interface Verdict {
  readonly rule: string;
  readonly verdict: VerdictKind;
  readonly detail: string;
  /** The events that show the violation and the broken assumption that explains it, earliest first. */
  readonly evidence?: readonly Evidence[] | undefined;
}

export interface Violation extends Cause {
  /** A second possible cause, tried if the first explains nothing. */
  readonly or?: Cause | undefined;
  /** Set if the checker cannot decide whether this is a violation. It gives the reason. */
  readonly unsure?: BrokenAssumption;
  readonly description: string;
  readonly proof: readonly HistoryEvent[];
}

/** The assumptions of the observer, which is the code that records and examines the events. If one is broken, the verdict is inconclusive. */
const observerAssumptions: readonly Assumption[] = ['complete-history', 'awake-observer', 'common-time'];
/** The assumptions of every invariant. */
const commonAssumptions: readonly Assumption[] = ['unique-ids', ...observerAssumptions];

/** Without these, the order of events or the node that caused them is unknown. */
const orderingAssumptions: readonly Assumption[] = ['unique-ids', 'common-time'];

/** The maximum number of unexplained violations to retain. More would not change the verdict. */
const maxUnexplained = 50;

const severityOrder: readonly VerdictKind[] = ['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug'];
export const moreSevere = (a: Verdict | undefined, b: Verdict): Verdict =>
  a === undefined || severityOrder.indexOf(b.verdict) > severityOrder.indexOf(a.verdict) ? b : a;

/** Merges current verdicts with those of earlier algorithms, and keeps the most severe for each invariant. */
export function mergeVerdicts(verdicts: readonly Verdict[], earlier: readonly Verdict[]): readonly Verdict[] {
  const found = new Map(verdicts.map((verdict) => [verdict.rule, verdict]));
  for (const verdict of earlier) found.set(verdict.rule, moreSevere(found.get(verdict.rule), verdict));
  return [...found.values()];
}

/** The verdicts that still matter after the algorithm named `under` was replaced. `holds` and `at-risk` are dropped. */
export const pastViolations = (verdicts: readonly Verdict[], under: string): readonly Verdict[] =>
  verdicts.flatMap((found) =>
    found.verdict === 'holds' || found.verdict === 'at-risk' ? [] : [{ ...found, detail: `under ${under}: ${found.detail}` }],
  );

/** Collects the violations of one invariant and derives its verdict. */
export class Findings {
  readonly #invariant: string;
  #assumptions: readonly Assumption[];
  readonly #brokenAssumptions: BrokenAssumptions;
  /** The violations that are not explained yet. An explanation may come later: a pause, for example, is only reported when it ends. */
  #unexplained: readonly Violation[] = [];
  /** The first expected violation and the first inconclusive one. */
  readonly #explained = new Map<VerdictKind, { readonly violation: Violation; readonly explanation: BrokenAssumption }>();
  #count = 0;

  constructor(invariant: string, assumptions: readonly Assumption[], brokenAssumptions: BrokenAssumptions) {
    this.#invariant = invariant;
    this.#assumptions = assumptions;
    this.#brokenAssumptions = brokenAssumptions;
  }

  get count(): number {
    return this.#count;
  }

  /** Replaces the invariant's assumptions after an algorithm switch. */
  setAssumptions(assumptions: readonly Assumption[]): void {
    this.#assumptions = assumptions;
  }

  /** Records a violation. Returns whether a broken assumption known so far explains it. */
  record(violation: Violation): boolean {
    if (this.#unexplained.some(({ description }) => description === violation.description)) return false;
    this.#count += 1;
    const isExplained = this.#tryExplain(violation);
    if (!isExplained && this.#unexplained.length < maxUnexplained) this.#unexplained = [...this.#unexplained, violation];
    return isExplained;
  }

  /** Records a violation that one event causes. If the event is wrong only because of an earlier event, `after` is that earlier event. */
  recordEvent(
    event: HistoryEvent,
    description: string,
    { after, ...more }: Partial<Violation> & { readonly after?: HistoryEvent | undefined } = {},
  ): boolean {
    const proof = after === undefined ? [event] : [after, event];
    return this.record({ at: event.trueUs, since: (after ?? event).trueUs, description, proof, ...more });
  }

  /** Returns the text if there was no violation, and an empty string otherwise. */
  ifNoViolation(text: string): string {
    return this.#count === 0 ? text : '';
  }

  /** `summary` describes what was observed. `ongoing` is a violation at this moment, which is not recorded because it may resolve itself. */
  verdict(at: TrueTime, summary: string, ongoing?: Violation): Verdict {
    this.#unexplained = this.#unexplained.filter((violation) => !this.#tryExplain(violation));
    const violations = [
      ...this.#unexplained.slice(0, 1).map((violation) => ({ violation, explanation: undefined })),
      // A better explanation may have been recorded since.
      ...[...this.#explained.values()].map(({ violation, explanation }) => ({ violation, explanation: this.#explain(violation) ?? explanation })),
      ...(ongoing === undefined ? [] : [{ violation: ongoing, explanation: this.#explain(ongoing) }]),
    ];
    const worst = violations
      .map(({ violation, explanation }) => this.#buildVerdict(summary, violation, explanation))
      .reduce<Verdict | undefined>(moreSevere, undefined);
    const instant = { since: at, at };
    const risk =
      this.#brokenAssumptions.findExplanation(commonAssumptions, instant) ?? this.#brokenAssumptions.findExplanation(this.#assumptions, instant);
    // Missing events may hide a violation, however long ago they were lost.
    return worst ?? this.#buildVerdict(summary, undefined, risk ?? this.#brokenAssumptions.findFirst('complete-history'));
  }

  /**
   * Returns the verdict, or nothing if the verdict would be `holds` although no case was checked. `checked` counts the cases, such as entries or
   * terms.
   */
  verdicts(at: TrueTime, checked: number, summary: string): readonly Verdict[] {
    const found = this.verdict(at, summary);
    return checked === 0 && found.verdict === 'holds' ? [] : [found];
  }

  /** A broken assumption of the invariant is a better explanation than missing or late events, so it is tried before those. */
  #explain({ unsure, or, ...violation }: Violation): BrokenAssumption | undefined {
    const findBroken = (of?: readonly Assumption[]): BrokenAssumption | undefined => {
      const search = (cause: Cause): BrokenAssumption | undefined =>
        this.#brokenAssumptions.findExplanation(of ?? cause.assumptions ?? this.#assumptions, cause);
      return search(violation) ?? (or && search(or));
    };
    return unsure ?? findBroken(orderingAssumptions) ?? findBroken() ?? findBroken(observerAssumptions);
  }

  #tryExplain(violation: Violation): boolean {
    const explanation = this.#explain(violation);
    if (explanation === undefined) return false;
    const kind = verdictKindOf(true, explanation.assumption);
    if (!this.#explained.has(kind)) this.#explained.set(kind, { violation, explanation });
    return true;
  }

  #buildVerdict(summary: string, violation: Violation | undefined, explanation: BrokenAssumption | undefined): Verdict {
    const proof = [...new Set([...(explanation?.proof ?? []), ...(violation?.proof ?? [])])].toSorted((a, b) => a.trueUs - b.trueUs);
    const detail = [summary, violation?.description, explanation && describeBroken(explanation)]
      .filter((text) => text !== undefined && text !== '')
      .join('; ');
    const found = { rule: this.#invariant, verdict: verdictKindOf(violation !== undefined, explanation?.assumption), detail };
    return proof.length === 0 ? found : { ...found, evidence: proof.map(evidenceOf) };
  }
}

/** Names the assumption beside the event that broke it. The descriptions of the observer's own assumptions already say what is missing. */
const describeBroken = ({ assumption, description }: Pick<BrokenAssumption, 'assumption' | 'description'>): string =>
  observerAssumptions.includes(assumption) ? description : `${description} (broken assumption: ${statements[assumption]})`;

/** The kind of verdict, given whether the invariant was violated and which of its assumptions was broken, if any. */
export function verdictKindOf(isViolated: boolean, broken: string | undefined): VerdictKind {
  if (broken === undefined) return isViolated ? 'bug' : 'holds';
  if (observerAssumptions.some((assumption) => assumption === broken)) return 'inconclusive';
  return isViolated ? 'expected-violation' : 'at-risk';
}

const evidenceOf = ({ node, incarnation, seq, kind, trueUs }: HistoryEvent): Evidence => ({ node, incarnation, seq, kind, trueUs });

/** A bug, or an invariant that could not be checked. `lockstep run` also fails on an `expected-violation` that its scenario does not name. */
export const isFailure = ({ verdict }: Pick<Verdict, 'verdict'>): boolean => verdict === 'bug' || verdict === 'inconclusive';
