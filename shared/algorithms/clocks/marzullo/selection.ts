/**
 * Marzullo's algorithm: selects the interval on which most servers agree (Marzullo 1984, and Marzullo and Owicki 1983,
 * "Maintaining the time in a distributed system").
 *
 * Every correct server's interval contains the true value, so they all overlap there. If more than half of the
 * configured servers overlap, they count as correct ("truechimers" in NTP), and a server outside the overlap as faulty
 * (a "falseticker"). No algorithm can tolerate a majority of servers that agree on a wrong time.
 *
 * A faulty interval may also overlap with the others, and narrow the overlap so that it excludes the true value. So the
 * best overlap is only an estimate. If at most f servers are faulty and m have replied, the guaranteed range covers all
 * points that lie in at least m - f intervals.
 */
import type { NodeId } from '../../../core/protocol.ts';
import type { Duration } from '../../../core/time.ts';

export interface Interval {
  readonly of: NodeId;
  readonly low: Duration;
  readonly high: Duration;
}

export type Selection =
  | {
      readonly kind: 'agreed';
      readonly low: Duration;
      readonly high: Duration;
      /** This range contains the true value if more than half of the servers are correct, whatever the others reply. */
      readonly guaranteed: { readonly low: Duration; readonly high: Duration };
      readonly truechimers: readonly NodeId[];
      readonly falsetickers: readonly NodeId[];
    }
  | { readonly kind: 'refused'; readonly reason: string };

/** `configured` is the total number of servers, including those that did not reply. */
export function selectInterval(intervals: readonly Interval[], configured: number): Selection {
  const best = findBestOverlap(intervals);
  const agreeing = best === undefined ? 0 : best.agreeing;
  if (best === undefined || agreeing * 2 <= configured)
    return { kind: 'refused', reason: `no majority, only ${agreeing} of ${configured} agree` };
  const { low, high } = best;
  const sorted = intervals.toSorted((a, b) => a.of - b.of);
  const isTruechimer = (i: Interval): boolean => i.low <= high && i.high >= low;
  return {
    kind: 'agreed',
    low,
    high,
    guaranteed: rangeCoveredBy(intervals, intervals.length - Math.floor((configured - 1) / 2)),
    truechimers: sorted.filter(isTruechimer).map((i) => i.of),
    falsetickers: sorted.filter((i) => !isTruechimer(i)).map((i) => i.of),
  };
}

/** The range from the first to the last point that lies in at least `count` intervals. */
function rangeCoveredBy(
  intervals: readonly Interval[],
  count: number,
): { readonly low: Duration; readonly high: Duration } {
  const required = Math.max(1, count);
  const [low] = intervals
    .map((i) => i.low)
    .filter((at) => countCovering(intervals, at) >= required)
    .sort((a, b) => a - b);
  const high = intervals
    .map((i) => i.high)
    .filter((at) => countCovering(intervals, at) >= required)
    .sort((a, b) => a - b)
    .at(-1);
  if (low === undefined || high === undefined) throw new Error('an overlapping majority must have a common point');
  return { low, high };
}

const countCovering = (intervals: readonly Interval[], at: Duration): number =>
  intervals.filter(({ low, high }) => low <= at && at <= high).length;

/** The first range that lies in the largest number of intervals. */
function findBestOverlap(
  intervals: readonly Interval[],
): { readonly low: Duration; readonly high: Duration; readonly agreeing: number } | undefined {
  const opening = -1;
  const edges = intervals
    .flatMap(({ low, high }) => [
      { at: low, kind: opening },
      { at: high, kind: -opening },
    ])
    // At equal values, starts come before ends, so intervals that touch count as overlapping.
    .sort((a, b) => a.at - b.at || a.kind - b.kind);
  let open = 0;
  let best: { low: Duration; high: Duration; agreeing: number } | undefined;
  for (const [i, edge] of edges.entries()) {
    open -= edge.kind;
    const next = edges[i + 1];
    if (next !== undefined && open > (best?.agreeing ?? 0)) best = { low: edge.at, high: next.at, agreeing: open };
  }
  return best;
}
