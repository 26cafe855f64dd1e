/**
 * The one rule by which every verdict is made, from what violated a rule and what was broken of that on which it rests.
 *
 * A violation is to be expected only where an assumption that the rule rests on was broken before it, for one of those whom
 * it concerns, and could still do harm; otherwise it is a bug. Without a violation a rule is at risk as long as such a breach
 * lasts, and holds again afterwards. The gravest violation decides, not the first.
 */
import type { HistoryEvent } from '../history.ts';
import type { Assumption } from '../model/assumptions.ts';
import type { TrueTime } from '../time.ts';
import type { Breach, Breaches, Cause } from './breaches.ts';

export type Finding = 'holds' | 'at-risk' | 'expected-violation' | 'inconclusive' | 'bug';

/** An event that proves something, as it stands in the history: `seq` counts within the start of its node. */
export interface Evidence {
  readonly node: number;
  readonly incarnation: number;
  readonly seq: number;
  readonly kind: string;
  readonly trueUs: number;
}

export interface Verdict {
  readonly rule: string;
  readonly verdict: Finding;
  readonly detail: string;
  /** What proves the violation, and what proves the breach that it is blamed on; the earliest first. */
  readonly evidence?: readonly Evidence[] | undefined;
}

export interface Violation extends Cause {
  /** What else it may be blamed on, where nothing of that was broken. */
  readonly or?: Cause | undefined;
  /** Why nobody can tell whether it is one. */
  readonly unsure?: Breach;
  readonly says: string;
  readonly proof: readonly HistoryEvent[];
}

/** What the observer itself needs. Where that was missing, nobody can tell. */
const ofTheRecord: readonly Assumption[] = ['complete-history', 'awake-observer', 'common-time'];
/** Whatever a rule rests on, it rests on these too. */
const always: readonly Assumption[] = ['unique-ids', ...ofTheRecord];

/** Without these nobody can tell what came first, or who did it. */
const orderly: readonly Assumption[] = ['unique-ids', 'common-time'];

/** More violations than this that nothing excuses change no verdict. */
const mostKept = 50;

const gravity: readonly Finding[] = ['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug'];
export const graver = (a: Verdict | undefined, b: Verdict): Verdict =>
  a === undefined || gravity.indexOf(b.verdict) > gravity.indexOf(a.verdict) ? b : a;

/** One verdict a rule, the gravest, with those of earlier generations of what is judged. */
export function joined(verdicts: readonly Verdict[], earlier: readonly Verdict[]): readonly Verdict[] {
  const found = new Map(verdicts.map((verdict) => [verdict.rule, verdict]));
  for (const verdict of earlier) found.set(verdict.rule, graver(found.get(verdict.rule), verdict));
  return [...found.values()];
}

/** What is still said of something that is over, which was run `under` this name. What it would risk now concerns nobody. */
export const violated = (verdicts: readonly Verdict[], under: string): readonly Verdict[] =>
  verdicts.flatMap((found) =>
    found.verdict === 'holds' || found.verdict === 'at-risk' ? [] : [{ ...found, detail: `under ${under}: ${found.detail}` }],
  );

/** All that was found against one rule. */
export class Findings {
  readonly #rule: string;
  #rests: readonly Assumption[];
  readonly #breaches: Breaches;
  /** Those without an excuse yet: a pause is known only when it is over. */
  #unexcused: readonly Violation[] = [];
  /** The first of those that are to be expected, and of those of which nobody can tell. */
  readonly #excused = new Map<Finding, { readonly violation: Violation; readonly breach: Breach }>();
  #count = 0;

  constructor(rule: string, rests: readonly Assumption[], breaches: Breaches) {
    this.#rule = rule;
    this.#rests = rests;
    this.#breaches = breaches;
  }

  get count(): number {
    return this.#count;
  }

  /** What the rule rests on from now on, as what is judged is another. */
  restOn(rests: readonly Assumption[]): void {
    this.#rests = rests;
  }

  /** Whether it has an excuse, as far as is known by now. */
  violated(violation: Violation): boolean {
    if (this.#unexcused.some(({ says }) => says === violation.says)) return false;
    this.#count += 1;
    const isExcused = this.#isExcused(violation);
    if (!isExcused && this.#unexcused.length < mostKept) this.#unexcused = [...this.#unexcused, violation];
    return isExcused;
  }

  /** One event is wrong by itself, or `after` an earlier one. */
  broke(event: HistoryEvent, says: string, { after, ...more }: Partial<Violation> & { readonly after?: HistoryEvent | undefined } = {}): boolean {
    const proof = after === undefined ? [event] : [after, event];
    return this.violated({ at: event.trueUs, since: (after ?? event).trueUs, says, proof, ...more });
  }

  /** What can be said as long as nothing was found. */
  unless(sound: string): string {
    return this.#count === 0 ? sound : '';
  }

  /** `told` says what was seen, and `now` what is wrong at this moment, and may be right in the next. */
  verdict(at: TrueTime, told: string, now?: Violation): Verdict {
    this.#unexcused = this.#unexcused.filter((violation) => !this.#isExcused(violation));
    const violations = [
      ...this.#unexcused.slice(0, 1).map((violation) => ({ violation, breach: undefined })),
      // A better reason may have become known since.
      ...[...this.#excused.values()].map(({ violation, breach }) => ({ violation, breach: this.#excuseOf(violation) ?? breach })),
      ...(now === undefined ? [] : [{ violation: now, breach: this.#excuseOf(now) }]),
    ];
    const worst = violations.map(({ violation, breach }) => this.#found(told, violation, breach)).reduce<Verdict | undefined>(graver, undefined);
    const harmed = { since: at, at };
    const risk = this.#breaches.before(always, harmed) ?? this.#breaches.before(this.#rests, harmed);
    // What was missed may have violated the rule, long ago too.
    return worst ?? this.#found(told, undefined, risk ?? this.#breaches.ever('complete-history'));
  }

  /**
   * The verdict, unless it would be `holds` without evidence. `checked` counts the cases that the invariant was checked on, such as
   * entries or terms.
   */
  verdicts(at: TrueTime, checked: number, told: string): readonly Verdict[] {
    const found = this.verdict(at, told);
    return checked === 0 && found.verdict === 'holds' ? [] : [found];
  }

  /** What was heard to be broken of that on which the rule rests explains more than that something else was not heard, or late. */
  #excuseOf({ unsure, or, ...violation }: Violation): Breach | undefined {
    const broken = (of?: readonly Assumption[]): Breach | undefined => {
      const found = (cause: Cause): Breach | undefined => this.#breaches.before(of ?? cause.rests ?? this.#rests, cause);
      return found(violation) ?? (or && found(or));
    };
    return unsure ?? broken(orderly) ?? broken() ?? broken(ofTheRecord);
  }

  #isExcused(violation: Violation): boolean {
    const breach = this.#excuseOf(violation);
    if (breach === undefined) return false;
    const found = finding(true, breach.assumption);
    if (!this.#excused.has(found)) this.#excused.set(found, { violation, breach });
    return true;
  }

  #found(told: string, violation: Violation | undefined, breach: Breach | undefined): Verdict {
    const proof = [...new Set([...(breach?.proof ?? []), ...(violation?.proof ?? [])])].toSorted((a, b) => a.trueUs - b.trueUs);
    const detail = [told, violation?.says, breach?.says].filter((text) => text !== undefined && text !== '').join('; ');
    const found = { rule: this.#rule, verdict: finding(violation !== undefined, breach?.assumption), detail };
    return proof.length === 0 ? found : { ...found, evidence: proof.map(evidenceOf) };
  }
}

/** What follows from a violation, or none, and from what was broken of that on which the rule rests, or nothing. */
export function finding(isViolated: boolean, broken: string | undefined): Finding {
  if (broken === undefined) return isViolated ? 'bug' : 'holds';
  if (ofTheRecord.some((assumption) => assumption === broken)) return 'inconclusive';
  return isViolated ? 'expected-violation' : 'at-risk';
}

const evidenceOf = ({ node, incarnation, seq, kind, trueUs }: HistoryEvent): Evidence => ({ node, incarnation, seq, kind, trueUs });

/** A bug fails a run, and so does an invariant that could not be checked. A violation that a broken assumption explains does not. */
export const isFailure = ({ verdict }: Pick<Verdict, 'verdict'>): boolean => verdict === 'bug' || verdict === 'inconclusive';
