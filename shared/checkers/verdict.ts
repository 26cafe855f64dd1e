/** The five verdicts, and their wording. `findings.ts` decides which one an invariant gets. */
import { type Assumption, assumptions as statements } from '../core/assumptions.ts';
import { amountsOf, nodesOf, type Text } from '../core/text/clause.ts';

/** The most severe comes last. */
export const verdictKinds = ['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug'] as const;
export type VerdictKind = (typeof verdictKinds)[number];

/** What a violation consists of. */
export type FindingKind =
  /** Two nodes have what only one may have, such as the lead, the lock or a token. */
  | 'conflict'
  /** A node acted without the request, lease, token or vote that it needs. */
  | 'no-permission'
  /** Something went backwards or out of turn: a clock, a term, a token or an entry. */
  | 'out-of-order'
  /** A node has or computed a wrong time, value, winner or suspicion. */
  | 'wrong-value'
  /** The number of messages, hops or elections is outside its limits. */
  | 'wrong-count'
  /** Something did not happen within its time limit. */
  | 'late'
  | 'deadlock';

/** The data of a sentence. A list is left out if it is empty. */
interface SentenceData {
  /** The names of the nodes, in the order of the sentence. */
  readonly nodes?: readonly string[] | undefined;
  readonly amountsUs?: readonly number[] | undefined;
}

/** A reference to an event in the history. `seq` counts within one incarnation of the node. */
export interface Evidence {
  readonly node: number;
  readonly incarnation: number;
  readonly seq: number;
  readonly kind: string;
  readonly trueUs: number;
}

/** A broken assumption that explains a violation, puts the invariant at risk, or prevents a decision. */
export interface VerdictCause extends SentenceData {
  readonly assumption: Assumption;
  /** What happened, as a clause: "master is down". */
  readonly description: string;
}

export interface Judgement extends SentenceData {
  readonly verdict: VerdictKind;
  /** Only a violation has a kind. */
  readonly kind?: FindingKind | undefined;
  /** The violation as a clause, or what was checked if there is no violation. */
  readonly finding: string;
  readonly cause?: VerdictCause | undefined;
  /**
   * Present if several faults can explain an expected violation: all of them, each with its start, earliest first.
   * `cause` then describes one of them or an effect, and is no more likely than the others.
   */
  readonly possibleCauses?: readonly (VerdictCause & { readonly atUs: number })[] | undefined;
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
  /** The verdict was taken during an election that still had time to finish. */
  readonly isCutShort?: true;
  /** The algorithm that was judged, if a switch has replaced it. */
  readonly under?: string | undefined;
  /** The events that show the violation and the broken assumption that explains it, earliest first. */
  readonly evidence?: readonly Evidence[] | undefined;
}

export interface Verdict extends VerdictFacts {
  /** The facts as sentences, for people. */
  readonly detail: string;
}

export function dataOf(text: Text): SentenceData {
  if (typeof text === 'string') return { nodes: undefined, amountsUs: undefined };
  const nodes = nodesOf(text);
  const amountsUs = amountsOf(text);
  return { nodes: nodes.length > 0 ? nodes : undefined, amountsUs: amountsUs.length > 0 ? amountsUs : undefined };
}

/** What a view shows as the causes. */
export const causesOf = ({ cause, possibleCauses }: Judgement): readonly VerdictCause[] =>
  possibleCauses ?? (cause === undefined ? [] : [cause]);

/** Names the causes of an expected violation, without the last full stop. `when` follows the word "cause". */
export function nameCauses(judgement: Judgement, { when = '' } = {}): string {
  const causes = causesOf(judgement).map(({ description }) => description);
  return `${causes.length > 1 ? 'Possible causes' : 'Cause'}${when}: ${causes.join('; ')}`;
}

export const verdictOf = (facts: VerdictFacts): Verdict => ({ ...facts, detail: describeVerdict(facts) });

/** The text follows the name of the invariant, so it starts in lower case. */
export function describeVerdict(facts: Judgement & Pick<VerdictFacts, 'summary' | 'under'>): string {
  const { finding, summary, under } = facts;
  const sentences = [finding, ...explainCause(facts), summary && `In all, ${summary}`].filter(Boolean);
  const detail = sentences.length > 1 ? `${sentences.join('. ')}.` : sentences.join('');
  return under === undefined ? detail : `under ${under}: ${detail}`;
}

/**
 * The assumptions of the observer, which is the code that records and examines the events. If one is broken, the
 * verdict is inconclusive.
 */
export const observerAssumptions: readonly Assumption[] = ['complete-history', 'awake-observer', 'common-time'];

/** Sorts the most severe first. */
export const bySeverity = (a: Pick<Verdict, 'verdict'>, b: Pick<Verdict, 'verdict'>): number =>
  verdictKinds.indexOf(b.verdict) - verdictKinds.indexOf(a.verdict);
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
function explainCause(judgement: Judgement): readonly string[] {
  const { verdict } = judgement;
  const causes = causesOf(judgement);
  const [cause] = causes;
  if (cause === undefined) return verdict === 'bug' ? ['Every assumption held'] : [];
  const { description } = cause;
  if (observerAssumptions.includes(cause.assumption)) return [`This cannot be decided, because ${description}`];
  if (verdict === 'inconclusive') return [`This may be a bug, or an effect of another fault: ${description}`];
  const assumed = new Set(causes.map((one) => statements[one.assumption]));
  return [
    verdict === 'at-risk' ? `But ${description}` : nameCauses(judgement),
    `The algorithm assumes that ${[...assumed].join(', and that ')}`,
  ];
}

/**
 * A bug, or an invariant that could not be checked. `lockstep run` also fails on an `expected-violation` that its
 * scenario does not name.
 */
export const isFailure = ({ verdict }: Pick<Verdict, 'verdict'>): boolean =>
  verdict === 'bug' || verdict === 'inconclusive';
