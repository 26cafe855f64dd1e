/**
 * What an election costs in closed form, by kind of message.
 *
 * Counted are messages from one process to another, where they are handed to the link. The forms hold without loss, with time-outs long
 * enough, and for initiators that call at the same time.
 */
export interface Circumstances {
  readonly ids: readonly number[];
  /** The order of a ring; ascending ids if absent. */
  readonly ring?: readonly number[] | undefined;
  readonly down: readonly number[];
  readonly initiators: readonly number[];
  /** Of those who are down, whom somebody suspects already: a ring passes over these without a message. */
  readonly suspected?: readonly number[];
  /** Every message takes equally long. */
  readonly equalDelays: boolean;
  /** Unless this is false. Where some call later, others may have heard of the outcome by then, and are not drawn in. */
  readonly together?: boolean;
  /** The leader lives, holds a lease, and has only said so again. */
  readonly confirmed?: boolean;
}

/** Who lives, in ascending order, and the lowest of those who call; there is one at least. */
export interface Callers {
  readonly alive: readonly number[];
  readonly first: number;
  /** How many call. */
  readonly initiators: number;
}

export interface Limits {
  readonly least: number;
  readonly most: number;
}
export interface Expected {
  readonly attempted: Limits;
  readonly delivered: Limits;
}
/** By kind of message; nothing for a kind that is not sent. */
export type Theory = Readonly<Partial<Record<string, Expected>>>;

export const exactly = (n: number): Limits => ({ least: n, most: n });
export const above = (ids: readonly number[], id: number): number => ids.filter((other) => other > id).length;
export const total = (ns: readonly number[]): number => ns.reduce((a, b) => a + b, 0);

/** On a ring, without a form for how often a forward fails. */
export const forwarded = (most: number, least: number = most): Expected => ({
  attempted: { least, most: Number.POSITIVE_INFINITY },
  delivered: { least, most },
});
