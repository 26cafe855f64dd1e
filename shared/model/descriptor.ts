/** What is said of every algorithm beside its paper. Checkers, routing, metrics and the page read this. */
import type { Assumption } from './assumptions.ts';

/** What a kind of message is for. */
export type Purpose =
  /** Asks for an answer, a permission or a vote. */
  | 'request'
  /** Answers a request. */
  | 'reply'
  /** Answers a request with no, or with not yet. */
  | 'refusal'
  /** Tells an outcome, and asks for nothing. */
  | 'announcement'
  /** The permission of a coordinator or an arbiter, which is held until it is released. */
  | 'grant'
  /** A grant that ends by itself. It bears a `count`. */
  | 'lease'
  /** Asks for the lease of this `count` to last longer. */
  | 'renewal'
  /** Asks a grant back. */
  | 'inquiry'
  /** Gives a grant back, or withdraws a request. */
  | 'release'
  /** Hands the token over. It bears an `epoch` and a `hop`. */
  | 'token';

export interface Descriptor {
  readonly name: string;
  /** As a heading. */
  readonly title: string;
  /** Authors, year and place. */
  readonly source: string;
  /** The message kinds that the algorithm sends, and the purpose of each. Their schemas are in `messages.ts`, which a descriptor must not import. */
  readonly purposes: Readonly<Record<string, Purpose>>;
  /** The kinds by which a leader acts on others: they count in its newest term only. */
  readonly commands?: readonly string[];
  readonly timers: readonly string[];
  /** What its promises rest on. Only a breach of these excuses a violation; of several, a verdict names the first in this order. */
  readonly safety: readonly Assumption[];
  readonly liveness: readonly Assumption[];
}

/** The message kinds of a descriptor, or of a union of descriptors. */
export type KindOf<D> = D extends { readonly purposes: infer P } ? keyof P : never;

/** The first kind that an algorithm sends for a purpose; `undefined` where it has none. */
export const kindFor = ({ purposes }: Pick<Descriptor, 'purposes'>, purpose: Purpose): string | undefined =>
  Object.keys(purposes).find((kind) => purposes[kind] === purpose);
