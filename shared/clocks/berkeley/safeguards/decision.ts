/** Reviews the average of a round. The paper's rule stands, except in the cases that this file lists. */
import { peers, type Reading } from '../../../protocol.ts';
import { magnitude, mean, minus, none, sum } from '../../../time.ts';
import { averageOffsets, largestSubset, median, minClocksFor } from '../../agreement.ts';
import { maxTimelyCorrection } from '../../leader-slew.ts';
import type { ConfigWithMethod } from '../method.ts';
import type { Config, Decision, PeerReading, State } from '../types.ts';

export function reviewDecision(
  config: ConfigWithMethod,
  state: State,
  readings: readonly PeerReading[],
  decision: Decision,
  now: Reading,
): Decision {
  const recovered = config.method.recover(state, decision, now);
  const settled = replaceRefusal(config, state, readings, recovered);
  const timely = avoidLag(config, state, readings, settled, now);
  return protectMajority(config, state, readings, timely);
}

/**
 * Takes the median instead of refusing, in two cases. First, clocks that were never in sync may be so far apart that no
 * majority agrees; a cluster's first round may then take the mean. Second, enough clocks may have been read while too
 * few have a vote: a group of three would otherwise refuse every round after one restart.
 */
function replaceRefusal(config: Config, state: State, readings: readonly PeerReading[], decision: Decision): Decision {
  const { voters, basis, rule, agreement } = decision;
  const mayReplace = rule === 'gamma' ? basis === 'fallback' : readings.length + 1 >= minClocksFor(rule);
  if (agreement.kind === 'agreed' || !mayReplace) return decision;
  const fallbackRule = rule === 'gamma' && isFirstRound(state, readings) ? config.firstRound : 'median';
  const offsets = voters.map(({ offset }) => offset);
  const average = fallbackRule === 'mean' ? mean(offsets) : median(offsets);
  return { voters, basis, rule: fallbackRule, agreement: { kind: 'agreed', average, agreeing: offsets.length } };
}

/**
 * Whether this is the cluster's first round, and not only this coordinator's. A new or restarted coordinator must not
 * take the mean of clocks that were in sync: one faulty clock, perhaps its own, would move them all. A member that did
 * not answer may be such a clock.
 */
const isFirstRound = ({ member, sync, gathering }: State, readings: readonly PeerReading[]): boolean =>
  sync.updates === 0 && readings.length === peers(member).length && gathering?.correctedPeers.size === 0;

/**
 * A coordinator whose clock other nodes already follow may slew only at the rate that it has announced. If that is
 * slow, a large correction would take it minutes, while its peers could reach its clock in seconds. So its own clock
 * then decides alone.
 *
 * It accepts a large correction in a recovery. It also does so in a regular round in which its own clock has a vote, if
 * the readings are precise enough to prove that its clock is wrong.
 */
function avoidLag(
  config: Config,
  { sync, member }: State,
  readings: readonly PeerReading[],
  decision: Decision,
  now: Reading,
): Decision {
  const { voters, basis, agreement } = decision;
  if (agreement.kind === 'refused' || basis === 'recovery' || sync.status !== 'synchronized') return decision;
  const by = agreement.average;
  const maxLag = maxTimelyCorrection(config, sync, now);
  if (magnitude(by) <= maxLag || magnitude(sum(by, now.pending)) <= maxLag) return decision;
  const isRegular = basis === 'regular' && voters.some(({ of }) => of === member.self);
  if (isRegular && readings.length > 0 && magnitude(by) > median(readings.map(({ error }) => error))) return decision;
  return {
    voters: [{ of: member.self, offset: none }],
    basis,
    rule: config.average,
    agreement: { kind: 'agreed', average: none, agreeing: 1 },
  };
}

/**
 * The rules that take away votes may leave the decision to a few clocks, or to the coordinator's alone. Those must not
 * move a majority of corrected clocks that agree with each other and are certainly far from the result. Such a majority
 * decides instead.
 */
function protectMajority(config: Config, state: State, readings: readonly PeerReading[], decision: Decision): Decision {
  const { voters, agreement } = decision;
  const { average: rule, gamma } = config;
  if (agreement.kind === 'refused') return decision;
  const isFar = ({ offset, error }: PeerReading): boolean =>
    magnitude(minus(offset, agreement.average)) > sum(error, gamma);
  const moved = readings.filter((reading) => state.gathering?.correctedPeers.has(reading.of) && isFar(reading));
  const offsets = moved.map(({ offset }) => offset);
  const agreeing = largestSubset(offsets, gamma);
  const majority = moved.filter(({ offset }) => agreeing.includes(offset));
  const hadVotes = majority.every(({ of }) => voters.some((voter) => voter.of === of));
  if (2 * majority.length <= readings.length + 1 || hadVotes) return decision;
  return replaceRefusal(config, state, readings, {
    voters: majority,
    basis: 'regular',
    rule,
    agreement: averageOffsets(rule, agreeing, gamma),
  });
}
