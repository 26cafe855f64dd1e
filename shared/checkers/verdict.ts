/** The five verdicts, and their wording. `findings.ts` decides which one an invariant gets. */
import { type Assumption, assumptions as statements } from '../core/assumptions.ts';

export type VerdictKind = 'holds' | 'at-risk' | 'expected-violation' | 'inconclusive' | 'bug';

/** A reference to an event in the history. `seq` counts within one incarnation of the node. */
export interface Evidence {
  readonly node: number;
  readonly incarnation: number;
  readonly seq: number;
  readonly kind: string;
  readonly trueUs: number;
}

/** A broken assumption that explains a violation, puts the invariant at risk, or prevents a decision. */
export interface VerdictCause {
  readonly assumption: Assumption;
  /** What happened, as a clause: "master is down". */
  readonly description: string;
}

export interface Judgement {
  readonly verdict: VerdictKind;
  /** The violation as a clause, or what was checked if there is no violation. */
  readonly finding: string;
  readonly cause?: VerdictCause | undefined;
  /** The true time at which the violation was found. */
  readonly atUs?: number | undefined;
}

/** The verdict on a whole run: its most severe violation, or else the present state of the assumptions. */
export interface VerdictFacts extends Judgement {
  readonly rule: string;
  /**
   * Whether the invariant is or was violated. An `inconclusive` verdict can have either value. Once a violation is
   * over, this stays true, except for a state that the invariant only promises to reach, such as agreement on a leader.
   */
  readonly isViolated: boolean;
  /** The most severe violation that still lasts. A violation that takes an instant lasts while it recurs. */
  readonly ongoing?: Judgement | undefined;
  /** The true time at which the invariant was last violated. */
  readonly lastUs?: number | undefined;
  /** What was checked, if `finding` is a violation. */
  readonly summary?: string | undefined;
  /** A sentence that every summary shows, even if the invariant holds: which clock is still far, and for how long. */
  readonly outlook?: string | undefined;
  /** The algorithm that was judged, if a switch has replaced it. */
  readonly under?: string | undefined;
  /** The events that show the violation and the broken assumption that explains it, earliest first. */
  readonly evidence?: readonly Evidence[] | undefined;
}

export interface Verdict extends VerdictFacts {
  /** The facts as sentences, for people. Code reads the facts instead. */
  readonly detail: string;
}

/** The only place that writes a verdict's `detail`. It follows the name of the invariant, so it starts in lower case. */
export function verdictOf(facts: VerdictFacts): Verdict {
  const { verdict, finding, cause, summary, under } = facts;
  const sentences = [finding, ...describeCause(verdict, cause), summary && `In all, ${summary}`].filter(Boolean);
  const detail = sentences.length > 1 ? `${sentences.join('. ')}.` : sentences.join('');
  return { ...facts, detail: under === undefined ? detail : `under ${under}: ${detail}` };
}

/**
 * The assumptions of the observer, which is the code that records and examines the events. If one is broken, the
 * verdict is inconclusive.
 */
export const observerAssumptions: readonly Assumption[] = ['complete-history', 'awake-observer', 'common-time'];

const severityOrder: readonly VerdictKind[] = ['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug'];
/** Sorts the most severe first. */
export const bySeverity = (a: Pick<Verdict, 'verdict'>, b: Pick<Verdict, 'verdict'>): number =>
  severityOrder.indexOf(b.verdict) - severityOrder.indexOf(a.verdict);
export const moreSevere = <V extends Pick<Verdict, 'verdict'>>(a: V | undefined, b: V): V =>
  a === undefined || bySeverity(a, b) > 0 ? b : a;

/**
 * Merges current verdicts with the `pastViolations` of earlier algorithms. For each invariant, the most severe
 * violation decides, and the current verdict says what is true now.
 */
export function mergeVerdicts(verdicts: readonly Verdict[], earlier: readonly Verdict[]): readonly Verdict[] {
  const found = new Map(verdicts.map((verdict) => [verdict.rule, verdict]));
  for (const past of earlier) {
    const current = found.get(past.rule);
    const { ongoing, lastUs = 0 } = current ?? {};
    const worst = current?.isViolated ? moreSevere(current, past) : past;
    found.set(past.rule, { ...worst, ongoing, lastUs: Math.max(lastUs, past.lastUs ?? 0) });
  }
  return [...found.values()];
}

/** The verdicts that still matter after the algorithm named `under` was replaced: those with a violation. */
export const pastViolations = (verdicts: readonly Verdict[], under: string): readonly Verdict[] =>
  verdicts.filter(({ isViolated }) => isViolated).map((found) => verdictOf({ ...found, under, ongoing: undefined }));

/** The sentences that follow the first one of a verdict, and give its cause. */
function describeCause(verdict: VerdictKind, cause: VerdictCause | undefined): readonly string[] {
  if (cause === undefined) return verdict === 'bug' ? ['Every assumption held'] : [];
  const { assumption, description } = cause;
  if (observerAssumptions.includes(assumption)) return [`This cannot be decided, because ${description}`];
  if (verdict === 'inconclusive') return [`This may be a bug, or an effect of another fault: ${description}`];
  return [
    `${verdict === 'at-risk' ? 'But' : 'Cause:'} ${description}`,
    `The algorithm assumes that ${statements[assumption]}`,
  ];
}

/**
 * A bug, or an invariant that could not be checked. `lockstep run` also fails on an `expected-violation` that its
 * scenario does not name.
 */
export const isFailure = ({ verdict }: Pick<Verdict, 'verdict'>): boolean =>
  verdict === 'bug' || verdict === 'inconclusive';
