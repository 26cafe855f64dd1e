/** Counts messages by kind and outcome. Messages are counted only at the point where they are passed to the link. */

import { countedNameOf } from '../../core/message-names.ts';
import { type MessageCount, zeroCount } from '../history.ts';

export type MessageOutcome = 'delivered' | 'dropped' | 'unanswered';

export class MessageCounter {
  readonly #counts = new Map<string, { -readonly [K in keyof MessageCount]: number }>();
  readonly #onOutcome: (kind: string, outcome: MessageOutcome) => void;

  /** The counts of `kinds` exist from the start, so that they are reported as zero. */
  constructor(
    kinds: readonly string[] = [],
    onOutcome: (kind: string, outcome: MessageOutcome) => void = () => undefined,
  ) {
    this.#onOutcome = onOutcome;
    for (const kind of kinds) this.#countOf(kind);
  }

  get byKind(): ReadonlyMap<string, MessageCount> {
    return this.#counts;
  }

  recordAttempt(kind: string): void {
    (this.#counts.get(kind) ?? this.#countOf(this.#limit(kind))).attempted += 1;
  }

  recordOutcome(kind: string, outcome: MessageOutcome): void {
    const known = this.#counts.get(kind);
    const counted = known === undefined ? this.#limit(kind) : kind;
    const count = known ?? this.#countOf(counted);
    // Nearly every message is delivered, and a field is updated faster by name than by a computed key.
    if (outcome === 'delivered') count.delivered += 1;
    else count[outcome] += 1;
    this.#onOutcome(counted, outcome);
  }

  all(): Readonly<Record<string, MessageCount>> {
    return Object.fromEntries([...this.#counts].map(([kind, count]) => [kind, { ...count }]));
  }

  /** Limits the number of counts, because a user's program can invent message types without end. */
  #limit(kind: string): string {
    return countedNameOf(kind, this.#counts.keys());
  }

  #countOf(kind: string): { -readonly [K in keyof MessageCount]: number } {
    const known = this.#counts.get(kind);
    if (known !== undefined) return known;
    const count = { ...zeroCount };
    this.#counts.set(kind, count);
    return count;
  }
}
