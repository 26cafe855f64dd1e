/**
 * Selects the clocks that have a vote in the average.
 *
 * Gamma is the largest difference at which two clocks still agree. That test finds faulty clocks only among clocks that
 * were in sync, which means last corrected in the same round. A clock is adjusted but has no vote if it was never
 * corrected, was read too imprecisely, may have drifted too far without a leader, missed a round, or comes from the
 * other side of a partition. If such clocks could vote, the group might never find a majority again, and refuse every
 * later round. Heavy load before a leader fails, or some time without a leader, would be enough to cause that.
 */
import { compareTerms, type NodeId, type Reading, type Term } from '../../../protocol.ts';
import { elapsed, magnitude, maxDriftOver, none, sum } from '../../../time.ts';
import { maxRelativeDrift, type Round, type SyncState, withLeader } from '../../sync-state.ts';
import type { Measurement } from '../method.ts';
import type { Config, Decision, PeerReading, State, Voter } from '../types.ts';
import { isExcluded } from './outliers.ts';

/** The round in which the clock was last corrected, if that correction was accurate to within gamma. */
export const inSyncSince = ({ gamma }: Config, { corrected }: SyncState): Round | undefined =>
  corrected !== undefined && corrected.error <= gamma ? corrected.in : undefined;

/**
 * The sync state under a new leader. The last correction is forgotten if the clock may have drifted by more than gamma
 * since that correction. This is checked here and not in every round, so that correct clocks keep their vote while
 * faulty clocks cause rounds to be refused.
 */
export function syncUnderLeader(
  { gamma, rho }: Config,
  { sync, member }: State,
  leader: NodeId,
  term: Term,
  now: Pick<Reading, 'raw'>,
): SyncState {
  const next = withLeader(sync, leader, term, member.self);
  const { corrected } = next;
  const mayHaveDrifted =
    corrected !== undefined &&
    sum(corrected.error, maxDriftOver(elapsed(corrected.asOf, now.raw), maxRelativeDrift(rho))) > gamma;
  return mayHaveDrifted ? { ...next, corrected: undefined } : next;
}

const compareRounds = (a: Round, b: Round): number => compareTerms(a.term, b.term) || a.round - b.round;

type Votes = Pick<Decision, 'voters' | 'basis'>;

/** The clocks that take part in the average, each with its offset. */
export function selectVoters(config: Config, state: State, { readings, ownOffset }: Measurement): Votes {
  const { self } = state.member;
  const { voters, basis } = eligibleClocks(config, state, readings);
  const offset = ownOffset(voters.filter(({ of }) => of !== self).map((peer) => peer.offset));
  return { voters: voters.map((voter) => (voter.of === self ? { of: self, offset } : voter)), basis };
}

/**
 * The voters are the clocks that were corrected in the newest round and are not excluded as outliers. If there are
 * none, because all readings were too imprecise, all clocks vote. Once this coordinator has completed a round, that
 * fallback is limited to clocks that may be in sync. Otherwise the coordinator would move its clock towards uncorrected
 * clocks. That takes minutes at a leader's slow rate of correction, while those clocks could reach the coordinator's in
 * seconds.
 *
 * The fallback also applies if the coordinator has completed a round but its own clock has no vote. That means that it
 * could not read most of the group precisely. The few clocks that it did read are not representative: one may be a
 * frozen clock, whose readings look more precise the longer it is frozen.
 */
function eligibleClocks(config: Config, state: State, readings: readonly PeerReading[]): Votes {
  const { sync, member, gathering, trusts, completed } = state;
  const own: Voter = { of: member.self, offset: none };
  const inSync = [own, ...readings].flatMap((voter) => {
    const since = voter === own ? inSyncSince(config, sync) : gathering?.inStep.get(voter.of);
    return since === undefined || isExcluded(trusts, voter.of) ? [] : [{ ...voter, since }];
  });
  const newest = inSync
    .map(({ since }) => since)
    .toSorted(compareRounds)
    .at(-1);
  const voters = newest === undefined ? [] : inSync.filter(({ since }) => compareRounds(since, newest) === 0);
  const isRepresentative = completed === undefined || voters.some(({ of }) => of === member.self);
  if (voters.length > 0 && isRepresentative) return { voters, basis: 'regular' };
  // The last round may have misread a peer that is in sync, or the whole group.
  const tolerance = sum(config.gamma, sync.corrected?.error ?? none);
  const mayBeInSync = ({ offset, error }: PeerReading): boolean => magnitude(offset) <= sum(error, tolerance);
  return { voters: [own, ...(completed === undefined ? readings : readings.filter(mayBeInSync))], basis: 'fallback' };
}
