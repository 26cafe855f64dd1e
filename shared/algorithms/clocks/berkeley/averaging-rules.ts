/**
 * The averaging rules of Berkeley's algorithm.
 *
 * Gusella and Zatti (1989) average the largest set of clocks that lie within a tolerance, gamma, of each other, so that
 * one faulty clock does not move the others. The other rules exist for comparison.
 */
import { median as exactMedian } from '../../../core/maths.ts';
import { type Duration, mean, microseconds, minus } from '../../../core/time.ts';

export const averages = ['mean', 'gamma', 'median', 'trimmed', 'historical'] as const;
export type Average = (typeof averages)[number];

export type Agreement =
  | { readonly kind: 'agreed'; readonly average: Duration; readonly agreeing: number }
  | { readonly kind: 'refused'; readonly reason: string };

/** The rule `gamma`: the mean of the largest set of clocks that agree, if that set is a majority. */
function averageMajority(offsets: readonly Duration[], gamma: Duration): Agreement {
  const set = largestSubset(offsets, gamma);
  return set.length * 2 > offsets.length
    ? { kind: 'agreed', average: mean(set), agreeing: set.length }
    : { kind: 'refused', reason: describeDisagreement(offsets, gamma) };
}

export const describeDisagreement = (offsets: readonly Duration[], gamma: Duration): string =>
  `no majority of clocks agree (${largestSubset(offsets, gamma).length} of ${offsets.length})`;

/**
 * The largest set of offsets within `gamma` of each other. On a tie, the set with the highest offsets wins, as in BSD's
 * `timed`.
 */
export function largestSubset(offsets: readonly Duration[], gamma: Duration): readonly Duration[] {
  const sorted = sortAscending(offsets);
  return sorted
    .map((low, i) => sorted.slice(i).filter((o) => minus(o, low) <= gamma))
    .reduce((best, set) => (set.length >= best.length ? set : best), []);
}

/** The number of faulty clocks that the trimmed mean and the median tolerate. */
export const toleratedFaults = 1;

/** The minimum number of clocks that the rule needs. */
export const minClocksFor = (rule: Average): number =>
  rule === 'median' || rule === 'trimmed' ? 2 * toleratedFaults + 1 : 1;

/**
 * Averages `offsets` with the given rule, or returns the reason for refusing. `gamma` is the tolerance of the rules
 * `gamma` and `historical`.
 */
export function averageOffsets(rule: Average, offsets: readonly Duration[], gamma: Duration): Agreement {
  switch (rule) {
    case 'mean':
      return { kind: 'agreed', average: mean(offsets), agreeing: offsets.length };
    case 'gamma':
      return averageMajority(offsets, gamma);
    case 'historical':
      return {
        kind: 'agreed',
        average: mean(selectLikeTimed(offsets, gamma)),
        agreeing: selectLikeTimed(offsets, gamma).length,
      };
    case 'median':
      return averageIfEnough(rule, offsets, median);
    case 'trimmed':
      return averageIfEnough(rule, offsets, (all) => mean(sortAscending(all).slice(toleratedFaults, -toleratedFaults)));
  }
}

/** The median, rounded to the nearest microsecond. */
export const median = (offsets: readonly Duration[]): Duration => microseconds(exactMedian(offsets));

/**
 * Selects the offsets that the `timed` daemon of 4.3BSD averages. It needs no majority: two clocks that happen to agree
 * outvote the others, and if no two agree, the two slowest are averaged. Reconstructed from its published results, to
 * show why a majority is needed.
 */
export function selectLikeTimed(offsets: readonly Duration[], gamma: Duration): readonly Duration[] {
  const set = largestSubset(offsets, gamma);
  return set.length > 1 ? set : sortAscending(offsets).slice(0, 2);
}

function averageIfEnough(
  rule: Average,
  offsets: readonly Duration[],
  average: (offsets: readonly Duration[]) => Duration,
): Agreement {
  const needed = minClocksFor(rule);
  return offsets.length >= needed
    ? { kind: 'agreed', average: average(offsets), agreeing: offsets.length }
    : { kind: 'refused', reason: `too few clocks were read (${offsets.length}, at least ${needed} are needed)` };
}

const sortAscending = (offsets: readonly Duration[]): Duration[] => offsets.toSorted((a, b) => a - b);
