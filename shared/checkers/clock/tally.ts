/**
 * Counts what the clock checkers have checked. The counts give the summary of each verdict, and let the verdicts of
 * several histories be added.
 */
import type { Average } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import { formatPartWithVerb, formatTimes, pluralise } from '../../core/text/plural.ts';
import { moreSevere, type Verdict, verdictOf } from '../verdict.ts';

export interface Tally {
  /** Readings, clock segments or rounds, depending on the invariant. */
  readonly checked: number;
  readonly violations: number;
  /** Berkeley rounds that took the median although another rule is configured. */
  readonly fallbacks?: number;
}

const invariants = ['clock.bound', 'clock.steady', 'clock.monotonic', 'berkeley.average'] as const;
export type TalliedInvariant = (typeof invariants)[number];
export type Tallies = Readonly<Record<TalliedInvariant, Tally>>;

const boundLabels = {
  'clock.bound': 'error bound',
  'clock.steady': 'steady-rate bound',
};

export function summariseBound(invariant: keyof typeof boundLabels, { checked, violations }: Tally): string {
  const contained = checked - violations;
  return `${formatPartWithVerb(contained, checked, 'reading')} within ${contained === 1 ? 'its' : 'their'} ${boundLabels[invariant]}`;
}

export const summariseMonotonic = ({ checked, violations }: Tally): string =>
  `the clocks were checked ${formatTimes(checked)}${violations === 0 ? ', and no clock went backwards' : ''}`;

export function summariseAverage({ checked, violations, fallbacks = 0 }: Tally, configured: Average): string {
  const reason =
    configured === 'gamma' ? 'no majority of the clocks agreed with each other' : 'too few clocks had a vote';
  const outcome = violations === 0 ? ', and the average stayed within the range of the correct clocks' : '';
  const note = fallbacks === 0 ? '' : `; ${pluralise(fallbacks, 'round')} used the median, because ${reason}`;
  return `${pluralise(checked, 'round was', 'rounds were')} checked${outcome}${note}`;
}

function summarise(invariant: TalliedInvariant, tally: Tally, configured: Average): string {
  if (invariant === 'berkeley.average') return summariseAverage(tally, configured);
  if (invariant === 'clock.monotonic') return summariseMonotonic(tally);
  return summariseBound(invariant, tally);
}

const addTallies = (a: Tally, b: Tally): Tally => ({
  checked: a.checked + b.checked,
  violations: a.violations + b.violations,
  fallbacks: (a.fallbacks ?? 0) + (b.fallbacks ?? 0),
});

export interface TalliedVerdicts {
  readonly verdicts: readonly Verdict[];
  readonly tallies: Tallies;
}

/**
 * For each invariant, returns the first of the most severe verdicts, with the counts of all parts. An invariant
 * without a tally is left out.
 */
export function addClockVerdicts(parts: readonly TalliedVerdicts[], configured: Average): readonly Verdict[] {
  return invariants.flatMap((invariant) => {
    const verdicts = parts.map((part) => part.verdicts.find(({ rule }) => rule === invariant));
    const worst = verdicts
      .filter((verdict) => verdict !== undefined)
      .reduce<Verdict | undefined>(moreSevere, undefined);
    const tallies = parts.map((part) => part.tallies[invariant]);
    if (worst === undefined) return [];
    const summary = summarise(invariant, tallies.reduce(addTallies), configured);
    const lastUs = Math.max(...verdicts.map((verdict) => verdict?.lastUs ?? 0));
    return [verdictOf({ ...worst, ...(worst.isViolated ? { lastUs, summary } : { finding: summary }) })];
  });
}
