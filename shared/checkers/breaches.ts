/**
 * Where and when an assumption was broken. A breach begins and ends, and may do harm for a while after it.
 *
 * What is said of a breach is told once; further ones of the same kind and of the same processes, soon after, lengthen it.
 */
import type { HistoryEvent } from '../history.ts';
import type { Assumption } from '../model/assumptions.ts';
import type { NodeId } from '../protocol.ts';
import { type Duration, later, milliseconds, seconds, type TrueTime } from '../time.ts';

export interface Breach {
  readonly assumption: Assumption;
  /** A process, or whose clock it is; or both ends of a link. Nobody: the whole cluster. */
  readonly of: readonly NodeId[];
  readonly from: TrueTime;
  /** `forever` while it is in force. */
  readonly until: TrueTime;
  readonly says: string;
  readonly proof: readonly HistoryEvent[];
}

/** Where and when somebody came to harm, and what that may be blamed on. */
export interface Cause {
  readonly at: TrueTime;
  /** Of all that it follows from, the oldest. What was over by then has nothing to do with it. */
  readonly since: TrueTime;
  /** Whom it concerns; everyone where that is left out. */
  readonly of?: readonly NodeId[];
  /** Which of them it must have befallen; anybody where that is left out. */
  readonly about?: readonly NodeId[];
  /** What it may be blamed on, where that is less than what the rule rests on. */
  readonly rests?: readonly Assumption[];
}

export const forever = Number.POSITIVE_INFINITY as TrueTime;
/** Breaches that follow each other so soon are one. */
const together: Duration = milliseconds(100);
/** What ended longer ago excuses nothing that is judged now. */
const kept: Duration = seconds(120);

export class Breaches {
  /** How long after its end a breach can still do harm. */
  readonly #aftermath: Duration;
  /** By assumption and whom it concerns, in the order of time. */
  readonly #found = new Map<Assumption, Map<string, readonly Breach[]>>();

  constructor(aftermath: Duration) {
    this.#aftermath = aftermath;
  }

  add(breach: Breach): void {
    const kin = this.#found.get(breach.assumption) ?? new Map<string, readonly Breach[]>();
    this.#found.set(breach.assumption, kin);
    const key = breach.of.join();
    const earlier = (kin.get(key) ?? []).filter(({ until }) => later(until, kept) >= breach.from);
    const last = earlier.at(-1);
    const isSame = last !== undefined && breach.from - last.until <= together && last.from - breach.until <= together;
    // What proves it says it better.
    const longer = isSame
      ? {
          ...(last.proof.length === 0 && breach.proof.length > 0 ? breach : last),
          from: Math.min(last.from, breach.from) as TrueTime,
          until: Math.max(last.until, breach.until) as TrueTime,
        }
      : breach;
    kin.set(key, isSame ? [...earlier.slice(0, -1), longer] : [...earlier, longer]);
  }

  /** What was in force of these processes is over at `at`. */
  end(assumption: Assumption, of: readonly NodeId[], at: TrueTime): void {
    const kin = this.#found.get(assumption);
    const found = kin?.get(of.join());
    if (found?.at(-1)?.until === forever) kin?.set(of.join(), [...found.slice(0, -1), { ...(found.at(-1) as Breach), until: at }]);
  }

  /** One that could do harm to what happened `at`, as it follows from things since `since`: what was in force then, or else the first of `assumptions`. */
  before(assumptions: readonly Assumption[], { since, at, of, about }: Cause): Breach | undefined {
    const concerns = (breach: Breach): boolean =>
      breach.of.length === 0 ||
      ((of === undefined || breach.of.every((id) => of.includes(id))) && (about === undefined || breach.of.some((id) => about.includes(id))));
    let over: Breach | undefined;
    for (const assumption of assumptions)
      for (const found of this.#found.get(assumption)?.values() ?? []) {
        const breach = found.findLast((b) => b.from <= at && later(b.until, this.#aftermath) >= since && concerns(b));
        // A process that is suspected wrongly is so for one of the other reasons, which may be over by then.
        if (breach !== undefined && breach.until >= at && (over === undefined || assumption !== 'accurate-detector')) return breach;
        over ??= breach;
      }
    return over;
  }

  ever(assumption: Assumption): Breach | undefined {
    return [...(this.#found.get(assumption)?.values() ?? [])][0]?.[0];
  }
}

/** What befalls two befalls them in either order. */
export const pair = (a: NodeId, b: NodeId): readonly NodeId[] => (a < b ? [a, b] : [b, a]);
export const ms = (us: number): string => `${(us / 1e3).toFixed(1)} ms`;
