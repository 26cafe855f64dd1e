/**
 * The limit of the Berkeley exercise. As in Gusella and Zatti's paper, the master averages the largest set of clocks
 * that are within the limit of each other. Some courses measure the limit from the master's clock instead, so the
 * student is told when that gives another answer.
 */

import { largestSubset } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import { formatAll } from '../../core/text/plural.ts';
import { type Duration, magnitude, mean, microseconds, seconds } from '../../core/time.ts';
import { InputError } from './reader/form.ts';
import { formatMean, type Units } from './units.ts';

interface Reading {
  readonly name: string;
  readonly offset: Duration;
}

/** The longest time that a real node accepts in the environment variable TUNING. */
const maxRealLimit = seconds(3_600);

const offsetsOf = (clocks: readonly Reading[]): readonly Duration[] => clocks.map(({ offset }) => offset);
const namesOf = (clocks: readonly Reading[]): string => formatAll(clocks.map(({ name }) => name));
const spreadOf = (clocks: readonly Reading[]): Duration =>
  microseconds(Math.max(...offsetsOf(clocks)) - Math.min(...offsetsOf(clocks)));

/** The clocks that the master averages. */
export function agreeingClocks(clocks: readonly Reading[], limit: Duration): readonly Reading[] {
  const offsets = largestSubset(offsetsOf(clocks), limit);
  return clocks.filter(({ offset }) => offsets.includes(offset));
}

const clocksNearMaster = (clocks: readonly Reading[], limit: Duration): readonly Reading[] =>
  clocks.filter(({ offset }) => magnitude(offset) <= limit);

/** Another set that is as large as the one that the master would choose, if there is one. */
function rivalOf(clocks: readonly Reading[], limit: Duration): readonly Reading[] | undefined {
  const chosen = agreeingClocks(clocks, limit);
  const top = Math.max(...offsetsOf(chosen));
  const lower = agreeingClocks(
    clocks.filter(({ offset }) => offset < top),
    limit,
  );
  return lower.length === chosen.length ? lower : undefined;
}

export interface Limit {
  /** The largest difference between two averaged clocks. */
  readonly between: Duration;
  /** Present if the given limit is measured from the master's clock. `between` then keeps the same clocks. */
  readonly fromMaster?: Duration;
}

/**
 * If no set of clocks is the largest, the limit is measured from the master's clock. If that gives no answer either,
 * the limit is refused.
 */
export function chooseLimit(limit: Duration, clocks: readonly Reading[], isPlain: boolean, isRealTime: boolean): Limit {
  if (isRealTime && limit > maxRealLimit) throw new InputError('limit', { kind: 'real-limit' });
  const chosen = agreeingClocks(clocks, limit);
  const rival = rivalOf(clocks, limit);
  if (rival === undefined) return { between: limit };
  const near = clocksNearMaster(clocks, limit);
  const between = spreadOf(near);
  const keepsNear =
    rivalOf(clocks, between) === undefined && namesOf(agreeingClocks(clocks, between)) === namesOf(near);
  if (near.length > 1 && keepsNear && !(isRealTime && between > maxRealLimit)) return { between, fromMaster: limit };
  const sets = [rival, chosen].map((set) => set.map(({ name }) => name));
  throw new InputError('limit', { kind: 'undecided-limit', limit, sets, next: findNextLimit(clocks, limit), isPlain });
}

function findNextLimit(clocks: readonly Reading[], limit: Duration): Duration {
  const isDecisive = (candidate: Duration): boolean => rivalOf(clocks, candidate) === undefined;
  const differences = clocks.flatMap((a) => clocks.map((b) => spreadOf([a, b]))).filter((each) => each > limit);
  return differences.toSorted((a, b) => a - b).find(isDecisive) ?? spreadOf(clocks);
}

/** Says which clocks count towards the average, and why. */
function explainSelection(
  kept: readonly Reading[],
  leftOut: readonly Reading[],
  { between, fromMaster }: Limit,
  units: Units,
): readonly string[] {
  const apart = `at most ${units.length(spreadOf(kept))} apart, and the limit is ${units.length(between)}`;
  if (leftOut.length === 0) {
    if (fromMaster === undefined) return [`The clocks are ${apart}, so none is left out.`];
    return [`All clocks are within ${units.length(fromMaster)} of the master's clock, so none is left out.`];
  }
  const selection =
    fromMaster === undefined
      ? `The largest set of clocks that agree is ${namesOf(kept)}: they are ${apart}.`
      : `${namesOf(kept)} are within ${units.length(fromMaster)} of the master's clock.`;
  const verb = leftOut.length === 1 ? 'is' : 'are';
  return [selection, `${namesOf(leftOut)} ${verb} left out of the average, but still adjusted.`];
}

/** The sentences that go before and after the average. `reading` formats an offset from the master as a time. */
export function explainLimit(
  clocks: readonly Reading[],
  limit: Limit,
  reading: (offset: number) => string,
  units: Units,
): { readonly before: readonly string[]; readonly after: readonly string[] } {
  const { between, fromMaster } = limit;
  const kept = agreeingClocks(clocks, between);
  const near = clocksNearMaster(clocks, between);
  const leftOut = clocks.filter((clock) => !kept.includes(clock));
  const before = explainSelection(kept, leftOut, limit, units);
  if (fromMaster !== undefined || near.length === 1 || namesOf(near) === namesOf(kept)) return { before, after: [] };
  const other = mean(offsetsOf(near));
  const after = [
    '',
    `If your course measures the limit from the master's clock, it averages ${namesOf(near)} instead:`,
    `${formatMean(offsetsOf(near), other, units)}, so every clock would end at ${reading(other)}.`,
  ];
  return { before, after };
}
