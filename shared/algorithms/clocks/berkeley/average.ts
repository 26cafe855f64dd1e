/**
 * Decides which clocks count in a round, and averages them. The coordinator's clock is one clock among the others.
 *
 * 1. If a majority of the clocks agree, the result is their mean.
 * 2. If no two of three or more clocks agree, the result is the mean of all.
 * 3. Otherwise the result is the middle clock.
 */
import { peers } from '../../../core/protocol.ts';
import { type Duration, magnitude, mean, sum } from '../../../core/time.ts';
import {
  averageOffsets,
  describeDisagreement,
  largestSubset,
  median,
  minClocksFor,
  selectLikeTimed,
} from './averaging-rules.ts';
import type { Measurement } from './method.ts';
import { selectEligible } from './safeguards/eligibility.ts';
import { isExcluded } from './safeguards/outliers.ts';
import { type Config, type Decision, type Refusal, type State, typicalError, type Voter } from './types.ts';

export function decideAverage(config: Config, state: State, measurement: Measurement): Decision | Refusal {
  const { gamma, firstRound } = config;
  const { readings } = measurement;
  const { status, clocks } = selectEligible(state, measurement);
  const voters = withoutExcluded(state, clocks);
  if (config.average !== 'gamma') return applyOtherRule(config, voters, readings.length + 1);

  const close = findMajority(voters, clocks, gamma);
  if (close !== undefined) return close;
  const isFirst = status === 'uncorrected';
  // A member that did not answer may have the group's time, which the mean with one faulty clock would be far from.
  if (isFirst && firstRound !== 'usual')
    return takeAll(readings.length === peers(state.member).length ? firstRound : 'median', voters);
  const refusal = { reason: describeDisagreement(offsetsOf(clocks), gamma) };
  // Peers are read one after another. If the coordinator's clock is frozen, they all keep jumping, and only seem to differ.
  if ((state.gathering?.jumpedPeers.size ?? 0) > Math.max(1, readings.length / 2)) return refusal;
  // Two readings can be wrong in opposite directions.
  const tolerance = sum(gamma, typicalError(readings), typicalError(readings));
  const majority = findMajority(voters, clocks, tolerance);
  if (majority !== undefined) return majority;
  // Clocks may have jumped while they were read, so the coordinator first reads them again.
  if (!isFirst && state.refusals === 0) return refusal;
  const isScattered = voters.length >= 3 && largestSubset(offsetsOf(voters), tolerance).length === 1;
  return isScattered ? takeAll('mean', voters) : takeAll('median', withOddCount(voters));
}

/** Applies a rule that the user has chosen in place of the three above. `heard` clocks were read. */
function applyOtherRule({ average: rule, gamma }: Config, voters: readonly Voter[], heard: number): Decision | Refusal {
  const agreement = averageOffsets(rule, offsetsOf(voters), gamma);
  // With too few voters for its rule, a group of three would refuse every round after one restart.
  if (agreement.kind === 'refused') return heard < minClocksFor(rule) ? agreement : takeAll('median', voters);
  const counted = rule === 'historical' ? clocksAt(selectLikeTimed(offsetsOf(voters), gamma), voters) : voters;
  return { voters, counted, rule, average: agreement.average };
}

/** Only a minority can be excluded as faulty. */
function withoutExcluded({ trusts }: State, clocks: readonly Voter[]): readonly Voter[] {
  const trusted = clocks.filter(({ of }) => !isExcluded(trusts, of));
  return 2 * trusted.length > clocks.length ? trusted : clocks;
}

/** The mean of a majority of `clocks` within `limit` of each other. An excluded clock counts only if it is needed. */
function findMajority(trusted: readonly Voter[], clocks: readonly Voter[], limit: Duration): Decision | undefined {
  for (const voters of [trusted, clocks]) {
    const set = largestSubset(offsetsOf(voters), limit);
    if (2 * set.length > clocks.length)
      return { voters, counted: clocksAt(set, voters), rule: 'gamma', average: mean(set) };
  }
  return undefined;
}

/**
 * An even number of clocks has no middle one, so the clock that is furthest from the coordinator's is left out. A time
 * halfway between two clocks would follow a faulty one.
 */
const withOddCount = (voters: readonly Voter[]): readonly Voter[] =>
  voters.length % 2 === 1 ? voters : voters.toSorted((a, b) => magnitude(a.offset) - magnitude(b.offset)).slice(0, -1);

const takeAll = (rule: 'mean' | 'median', voters: readonly Voter[]): Decision => ({
  voters,
  counted: voters,
  rule,
  average: { mean, median }[rule](offsetsOf(voters)),
});

const clocksAt = (offsets: readonly Duration[], clocks: readonly Voter[]): readonly Voter[] =>
  clocks.filter(({ offset }) => offsets.includes(offset));

const offsetsOf = (clocks: readonly Voter[]): readonly Duration[] => clocks.map(({ offset }) => offset);
