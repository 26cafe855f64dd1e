/** The five verdicts, and their wording. `findings.ts` decides which one an invariant gets. */
import { type Assumption, assumptions as statements } from '../model/assumptions.ts';
import type { BrokenAssumption } from './broken-assumptions.ts';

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

/**
 * The assumptions of the observer, which is the code that records and examines the events. If one is broken, the
 * verdict is inconclusive.
 */
export const observerAssumptions: readonly Assumption[] = ['complete-history', 'awake-observer', 'common-time'];

const severityOrder: readonly VerdictKind[] = ['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug'];
export const moreSevere = <V extends Pick<Verdict, 'verdict'>>(a: V | undefined, b: V): V =>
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
    found.verdict === 'holds' || found.verdict === 'at-risk'
      ? []
      : [{ ...found, detail: `under ${under}: ${found.detail}` }],
  );

/**
 * Joins sentences that have no full stop yet. The first follows the name of the invariant, so it starts in lower case.
 */
export function joinSentences(...sentences: readonly (string | undefined)[]): string {
  const given = sentences.filter((sentence) => sentence !== undefined && sentence !== '');
  return given.length > 1 ? `${given.join('. ')}.` : given.join('');
}

/** The inverse of `joinSentences`: what a verdict's `detail` found, and the sentences that explain it. */
export function splitDetail(detail: string): { readonly finding: string; readonly explanation: string } {
  const [finding = '', ...rest] = detail.split('. ');
  return { finding, explanation: rest.join('. ') };
}

const proofSentence = 'Every assumption held';
/** The text of a `bug` without its claim that this is proved. It ends with a full stop. */
export const withoutProof = (detail: string): string => detail.replace(` ${proofSentence}.`, '').replace(/\.?$/, '.');

/** The words with which the sentence about a verdict's cause begins. */
const causeOpenings = {
  unobserved: 'This cannot be decided, because',
  unproved: 'This may be a bug, or an effect of another fault:',
  risk: 'But',
  violation: 'Cause:',
} as const;

/** The cause that a verdict's `detail` names, if any. */
export function findCause(detail: string): string | undefined {
  for (const sentence of detail.split(/\.(?: |$)/).slice(1))
    for (const opening of Object.values(causeOpenings))
      if (sentence.startsWith(`${opening} `)) return sentence.slice(opening.length + 1);
  return undefined;
}

/** The sentences that follow the first one of a verdict, and give its cause. */
export function describeCause(
  verdict: VerdictKind,
  cause: Pick<BrokenAssumption, 'assumption' | 'description'> | undefined,
): readonly string[] {
  if (cause === undefined) return verdict === 'bug' ? [proofSentence] : [];
  const { assumption, description } = cause;
  if (observerAssumptions.includes(assumption)) return [`${causeOpenings.unobserved} ${description}`];
  if (verdict === 'inconclusive') return [`${causeOpenings.unproved} ${description}`];
  return [
    `${verdict === 'at-risk' ? causeOpenings.risk : causeOpenings.violation} ${description}`,
    `The algorithm assumes that ${statements[assumption]}`,
  ];
}

/** The kind of verdict, given whether the invariant was violated and which of its assumptions was broken, if any. */
export function verdictKindOf(isViolated: boolean, broken: string | undefined): VerdictKind {
  if (broken === undefined) return isViolated ? 'bug' : 'holds';
  if (observerAssumptions.some((assumption) => assumption === broken)) return 'inconclusive';
  return isViolated ? 'expected-violation' : 'at-risk';
}

/**
 * A bug, or an invariant that could not be checked. `lockstep run` also fails on an `expected-violation` that its
 * scenario does not name.
 */
export const isFailure = ({ verdict }: Pick<Verdict, 'verdict'>): boolean =>
  verdict === 'bug' || verdict === 'inconclusive';
