/**
 * Recognises a jump of the coordinator's own clock. It reads every peer against that clock, so all peers seem to jump
 * at once.
 *
 * Such a jump makes the error bound of every follower wrong. So the coordinator may announce a fast slew without
 * waiting for an answer: a follower that misses the announcement loses nothing, and its bound becomes right again as
 * the coordinator returns to the group's time. The coordinator is mistaken only if all the peers really did jump.
 */
import { including } from '../../../model/sets.ts';
import { compareTerms, type NodeId, type Reading } from '../../../protocol.ts';
import { elapsed, magnitude, maxDriftOver, sum } from '../../../time.ts';
import { maxRelativeDrift } from '../../sync-state.ts';
import type { TrackedPeer } from '../fitted/types.ts';
import type { Config, Gathering, PeerReading, State } from '../types.ts';

/** With a single peer, either clock may have jumped. */
export const minJumpedPeers = 2;

/** `readings` are those of the current round, once it has ended. */
export function hasOwnClockJumped(
  config: Config,
  state: State,
  readings: readonly PeerReading[],
  now: Pick<Reading, 'raw'>,
): boolean {
  const jumps = config.discipline === 'offset' ? jumpsInReadings(config, state, readings, now) : jumpsInTracks(state);
  return jumps.length >= minJumpedPeers && jumps.every((hasJumped) => hasJumped);
}

/** For each peer that has reported in this round, whether it jumped. A peer that has only just appeared is left out. */
const jumpsInTracks = ({ followed, round }: State): readonly boolean[] =>
  [...followed.values()]
    .filter((peer) => peer.round === round && (peer.jumped || peer.track.line !== undefined))
    .map(({ jumped }) => jumped);

/** The paper's method keeps no tracks. But it knows which peers the last round left within gamma of this clock. */
function jumpsInReadings(
  { gamma, rho }: Config,
  { sync: { corrected }, gathering }: State,
  readings: readonly PeerReading[],
  now: Pick<Reading, 'raw'>,
): readonly boolean[] {
  if (corrected?.in === undefined) return [];
  const { term, round } = corrected.in;
  const tolerance = sum(gamma, maxDriftOver(elapsed(corrected.asOf, now.raw), maxRelativeDrift(rho)));
  return readings.flatMap(({ of, offset, error }) => {
    const since = gathering?.inStep.get(of);
    const wasInSync = since?.round === round && compareTerms(since.term, term) === 0;
    return wasInSync ? [magnitude(offset) > sum(error, tolerance)] : [];
  });
}

/** Records a report of `from`, whose record it has changed from `before` to `after`. */
export function noteJump(
  gathering: Gathering,
  from: NodeId,
  before: TrackedPeer | undefined,
  after: TrackedPeer,
): Gathering {
  const isNewJump = after.jumped && before?.jumped !== true;
  const { heardSinceJump = isNewJump ? new Set<NodeId>() : undefined } = gathering;
  return heardSinceJump === undefined ? gathering : { ...gathering, heardSinceJump: including(heardSinceJump, from) };
}

/**
 * Whether a clock jumped so late in the round that some peers were read only before the jump. If it was the
 * coordinator's clock, those peers still seem to agree with it, and together they could outvote the others.
 */
export const isSplitByJump = ({ probed, heardSinceJump }: Gathering): boolean =>
  heardSinceJump !== undefined && heardSinceJump.size < probed.size;
