/**
 * Which clocks have a vote in the average.
 *
 * Gamma tells a wild clock from a sound one only among clocks that were in step with each other, and those are the ones that
 * were last corrected in the same round. One that was never corrected, that may have been read too badly when it was, that
 * may have drifted too far until it was led again, that missed a round, or that comes from another side of a split, is
 * simply adjusted. If it had a say, a busy moment before the leader is lost, or a while without one, could leave a group
 * that refuses every round from then on.
 */
import { compareTerms, type NodeId, type Reading, type Term } from '../../protocol.ts';
import { atMost, elapsed, magnitude, none, sum } from '../../time.ts';
import { apart, ledBy, type Round, type SyncState } from '../sync-state.ts';
import { isExcluded } from './outliers.ts';
import type { PeerReading } from './probes.ts';
import type { Config, State } from './vocabulary.ts';

export type Voter = Pick<PeerReading, 'of' | 'offset'>;

/** The round in which the clock was last corrected, if it was within gamma of its leader's then, as far as it could be read. */
export const inStepSince = ({ gamma }: Config, { corrected }: SyncState): Round | undefined =>
  corrected !== undefined && corrected.error <= gamma ? corrected.in : undefined;

/**
 * The sync state under a new leader. What the last correction was worth is judged here and not in every round: sound clocks that
 * are refused a common time because others are wild must not lose their say by waiting.
 */
export function follow({ gamma, rho }: Config, { sync, member }: State, leader: NodeId, term: Term, now: Pick<Reading, 'raw'>): SyncState {
  const led = ledBy(sync, leader, term, member.self);
  const { corrected } = led;
  const lost = corrected !== undefined && sum(corrected.error, atMost(elapsed(corrected.asOf, now.raw), apart(rho))) > gamma;
  return lost ? { ...led, corrected: undefined } : led;
}

const compareRounds = (a: Round, b: Round): number => compareTerms(a.term, b.term) || a.round - b.round;

/**
 * Whose clocks are averaged: those in step since the newest round that were not wild for a while. Where there is none, because nobody could be
 * read well enough, all are averaged at first, and those that may be in step once this coordinator has completed a round: it would follow
 * clocks that it has not corrected yet at the pace of a leader, for minutes, while they could be with it in seconds.
 *
 * A coordinator that is not in step with the round that it has completed itself could not read most of the group. The few that it could read do
 * not speak for the others: one may be a clock that stands still, which is read better the longer it does.
 */
export function eligibleClocks(
  config: Config,
  state: State,
  readings: readonly PeerReading[],
): { readonly voters: readonly Voter[]; readonly atFirst: boolean } {
  const { sync, member, gathering, trusts, completed } = state;
  const own: Voter = { of: member.self, offset: none };
  const inStep = [own, ...readings].flatMap((voter) => {
    const since = voter === own ? inStepSince(config, sync) : gathering?.inStep.get(voter.of);
    return since === undefined || isExcluded(trusts, voter.of) ? [] : [{ ...voter, since }];
  });
  const newest = inStep
    .map(({ since }) => since)
    .toSorted(compareRounds)
    .at(-1);
  const voters = newest === undefined ? [] : inStep.filter(({ since }) => compareRounds(since, newest) === 0);
  const isRepresentative = completed === undefined || voters.some(({ of }) => of === member.self);
  if (voters.length > 0 && isRepresentative) return { voters, atFirst: false };
  const mayBeInStep = ({ offset, error }: PeerReading): boolean => magnitude(offset) <= sum(error, config.gamma);
  return { voters: [own, ...(completed === undefined ? readings : readings.filter(mayBeInStep))], atFirst: true };
}
