/**
 * Types and helpers for the formulas that give an election's message cost, by message kind.
 *
 * A message is counted when a node hands it to the link to another node. The formulas assume no loss, timeouts that are
 * long enough, and initiators that start at the same time.
 */
export interface ElectionConditions {
  readonly ids: readonly number[];
  /** The order of a ring; ascending ids if absent. */
  readonly ring?: readonly number[] | undefined;
  readonly down: readonly number[];
  readonly initiators: readonly number[];
  /** The crashed nodes that some node already suspects. A ring skips them without sending a message. */
  readonly suspected?: readonly number[];
  /** Whether all messages have the same delay. */
  readonly equalDelays: boolean;
  /**
   * Whether all initiators start at the same time; true by default. If not, some nodes may learn the result before they
   * join the election.
   */
  readonly together?: boolean;
  /** Whether the leader was up and held a lease, so that it only announced its existing term again. */
  readonly confirmed?: boolean;
}

/** The live nodes in ascending order, and the lowest initiator (`first`). There is at least one initiator. */
export interface Participants {
  readonly alive: readonly number[];
  readonly first: number;
  /** The number of initiators. */
  readonly initiators: number;
}

export interface Limits {
  readonly least: number;
  readonly most: number;
}
export interface ExpectedCount {
  readonly attempted: Limits;
  readonly delivered: Limits;
}
/** The expected counts by message kind. A kind that is not sent has no entry. */
export type ExpectedCounts = Readonly<Partial<Record<string, ExpectedCount>>>;

export const exactly = (n: number): Limits => ({ least: n, most: n });
export const countHigher = (ids: readonly number[], id: number): number => ids.filter((other) => other > id).length;
export const total = (ns: readonly number[]): number => ns.reduce((a, b) => a + b, 0);

/**
 * The expected counts of a ring message. Attempts have no upper bound, because no formula says how often forwarding
 * fails.
 */
export const forwardedCount = (most: number, least: number = most): ExpectedCount => ({
  attempted: { least, most: Number.POSITIVE_INFINITY },
  delivered: { least, most },
});
