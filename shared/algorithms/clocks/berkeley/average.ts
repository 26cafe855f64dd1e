/**
 * Decides which clocks count in a round, and averages them. The coordinator's clock is one clock among the others.
 *
 * 1. If a majority of the clocks agree, the result is their mean.
 * 2. If no two of three or more clocks agree, the result is the mean of all.
 * 3. Otherwise the result is the middle clock.
 */
import { peers } from '../../../core/protocol.ts';
import { type Duration, magnitude, mean, none, sum } from '../../../core/time.ts';
import { averageOffsets, largestSubset, median, minClocksFor } from './averaging-rules.ts';
import type { Measurement } from './method.ts';
import { isExcluded } from './safeguards/outliers.ts';
import { type Config, type Decision, type State, typicalError, type Voter } from './types.ts';

export function decideAverage(config: Config, state: State, measurement: Measurement): Decision {
  const { average: rule, gamma } = config;
  const { readings } = measurement;
  const corrected = selectCorrected(state, measurement);
  const clocks = corrected.length > 0 ? corrected : [{ of: state.member.self, offset: none }, ...readings];
  const voters = withoutExcluded(state, clocks);
  const plain: Decision = { voters, rule, agreement: averageOffsets(rule, offsetsOf(voters), gamma) };
  const isAgreed = plain.agreement.kind === 'agreed';
  // With too few voters for its rule, a group of three would refuse every round after one restart.
  if (rule !== 'gamma') return isAgreed || readings.length + 1 < minClocksFor(rule) ? plain : takeAll('median', voters);
  // A member that did not answer may have the group's time, so only a round that reads all is the cluster's first.
  if (corrected.length === 0)
    return isAgreed
      ? plain
      : takeAll(readings.length === peers(state.member).length ? config.firstRound : 'median', voters);

  const close = findMajority(voters, clocks, gamma);
  if (close !== undefined) return close;
  const refusal: Decision = { voters, rule, agreement: averageOffsets(rule, offsetsOf(clocks), gamma) };
  // Peers are read one after another. If the coordinator's clock is frozen, they all keep jumping, and only seem to differ.
  if ((state.gathering?.jumpedPeers.size ?? 0) > Math.max(1, readings.length / 2)) return refusal;
  // Two readings can be wrong in opposite directions.
  const tolerance = sum(gamma, typicalError(readings), typicalError(readings));
  const majority = findMajority(voters, clocks, tolerance);
  if (majority !== undefined) return majority;
  // Clocks may have jumped while they were read, so the coordinator first reads them again.
  if (!state.hasRefused) return refusal;
  const isScattered = voters.length >= 3 && largestSubset(offsetsOf(voters), tolerance).length === 1;
  return isScattered ? takeAll('mean', voters) : takeAll('median', withOddCount(voters));
}

/** A node that has just started does not know the group's time. Its clock counts after its first correction. */
function selectCorrected({ member, sync, gathering }: State, { readings, ownOffset }: Measurement): readonly Voter[] {
  const corrected = readings.filter(({ of }) => gathering?.correctedPeers.has(of));
  if (sync.updates === 0 && sync.corrected === undefined) return corrected;
  return [{ of: member.self, offset: ownOffset(offsetsOf(corrected)) }, ...corrected];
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
      return { voters, rule: 'gamma', agreement: { kind: 'agreed', average: mean(set), agreeing: set.length } };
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
  rule,
  agreement: { kind: 'agreed', average: { mean, median }[rule](offsetsOf(voters)), agreeing: voters.length },
});

const offsetsOf = (clocks: readonly Voter[]): readonly Duration[] => clocks.map(({ offset }) => offset);
