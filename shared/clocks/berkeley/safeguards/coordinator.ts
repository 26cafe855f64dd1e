/**
 * The coordinator's records of a round, and the limits on its own correction, on which the error bounds of its peers
 * rely.
 */
import { including, withEntry } from '../../../model/sets.ts';
import { type Adjustment, type NodeId, peers, type Reading, type Step } from '../../../protocol.ts';
import { type Duration, elapsed, magnitude, none, type Ppm, ppm, sum } from '../../../time.ts';
import { median } from '../../agreement.ts';
import { planCorrection } from '../../correction.ts';
import { limitLeaderSlew } from '../../leader-slew.ts';
import { asReference, recordCorrection, statusChange, targetOf } from '../../sync-state.ts';
import type { Adjust, CoordinatorClock, Report } from '../messages.ts';
import type { Measurement, Rates } from '../method.ts';
import { type Berkeley, type Config, type Gathering, noPeerAnswered, type PeerReading, type State } from '../types.ts';
import { type Trusts, updateTrusts } from './outliers.ts';
import { hasOwnClockJumped, isSplitByJump } from './own-jump.ts';

/** Records what a report says about its sender, apart from the time. */
export const noteReport = (config: Config, gathering: Gathering, from: NodeId, report: Report): Gathering => ({
  ...gathering,
  incarnations: withEntry(gathering.incarnations, from, report.incarnation),
  inStep: report.inStep === null ? gathering.inStep : withEntry(gathering.inStep, from, report.inStep),
  correctedPeers: showsCorrection(config, report)
    ? including(gathering.correctedPeers, from)
    : gathering.correctedPeers,
});

/**
 * Whether a peer's clock has been corrected since its start. A peer that was read imprecisely, or was long without a
 * leader, does not report that it is in sync, so the sum of its corrections counts too. A small sum proves nothing,
 * because a node restores its frequency correction when it starts.
 */
const showsCorrection = ({ gamma }: Config, { inStep, corrected }: Report): boolean =>
  inStep !== null || magnitude(corrected) > gamma;

/** A new coordinator allows for its own misreading of the group's time during this many rounds. */
const settlingRounds = 32;

/** How precisely the coordinator has read the group: the error of its typical reading. */
const typicalError = (readings: readonly PeerReading[]): Duration =>
  readings.length > 0 ? median(readings.map(({ error }) => error)) : none;

/** A restarted coordinator refuses at most this many rounds for their imprecision, because links may stay slow. */
const maxImpreciseRounds = 2;

/** The reason why the readings of this round must not be averaged, if there is one. */
export function findReadingFault(
  { gamma }: Config,
  { member, sync, round }: State,
  gathering: Gathering,
  readings: readonly PeerReading[],
): string | undefined {
  if (readings.length === 0 && peers(member).length > 0) return noPeerAnswered;
  if (isSplitByJump(gathering)) return 'a clock jumped at the end of the round';
  // The group keeps its time meanwhile. Devices would follow a coordinator that had misread it.
  const isJoining = sync.updates === 0 && gathering.correctedPeers.size > 0 && round <= maxImpreciseRounds;
  return isJoining && typicalError(readings) > gamma ? "the replies were too slow to read the group's time" : undefined;
}

interface OwnCorrection {
  readonly adjustment: Adjustment;
  readonly clock: CoordinatorClock;
}

/**
 * How the coordinator corrects its own clock by `by`, and its clock afterwards. Returns `undefined` if `by` is beyond
 * the panic limit.
 */
export function planOwnCorrection(
  config: Config,
  state: State,
  readings: readonly PeerReading[],
  by: Duration,
  frequency: Ppm,
  now: Reading,
): OwnCorrection | undefined {
  const { sync, round, completed, gathering } = state;
  const planned = planCorrection(sync, by, config.policy);
  if (planned === undefined) return undefined;
  // Clocks that were never corrected have no common time that could be misread.
  const isColdStart = completed === undefined && gathering?.correctedPeers.size === 0;
  const uncertainty = isColdStart || round > settlingRounds ? none : typicalError(readings);
  const { adjustment, limit } = limitLeaderSlew(config, sync, planned, { frequency, uncertainty }, now);
  return {
    adjustment,
    clock: {
      corrected: sum((targetOf(now) - now.raw) as Duration, by),
      pending: planned.how === 'slew' ? sum(now.pending, by) : now.pending,
      limit: limitToAnnounce(config, state, limit, readings, now),
    },
  };
}

/**
 * After a jump of its own clock, the coordinator announces the rate of a follower in place of `limit`. It uses that
 * rate one round later, when the followers have widened their bounds.
 */
export const limitToAnnounce = (
  config: Config,
  state: State,
  limit: Ppm,
  readings: readonly PeerReading[],
  now: Reading,
): Ppm => (hasOwnClockJumped(config, state, readings, now) ? ppm(Math.max(limit, config.policy.follower)) : limit);

/** The message that adjusts a peer by `by`. Its other fields give the peer its rate and its error bound. */
export function buildAdjust(
  { sync: { term }, round, gathering }: State,
  peer: PeerReading,
  by: Duration,
  rates: Rates,
  own: CoordinatorClock,
): Adjust {
  const { of, error, asOf } = peer;
  const incarnation = gathering?.incarnations.get(of);
  if (term === undefined || incarnation === undefined)
    throw new Error('the coordinator needs a term and a report from each peer that it adjusts');
  const { frequency, steady, limit } = rates.forPeer(peer, own.limit);
  return { kind: 'berkeley.adjust', term, round, incarnation, by, frequency, error, asOf, steady, ...own, limit };
}

/** The coordinator's state after a round that agreed on `average`. */
export function recordRound(
  config: Config,
  state: State,
  { readings, followed }: Measurement,
  average: Duration,
  { limit }: CoordinatorClock,
  now: Reading,
): State {
  // The coordinator counts as in sync with the group if it read most peers precisely enough.
  const error = typicalError(readings);
  const sync = asReference(recordCorrection(state.sync, { error, asOf: now.raw }, state.round));
  return {
    ...state,
    sync: { ...sync, slewLimit: limit },
    gathering: undefined,
    trusts: assessPeers(config, state, readings, average, now),
    completed: now.raw,
    followed,
  };
}

/**
 * Updates the records of which peers are outliers. The plain mean deliberately has no outlier detection. A peer is
 * assessed only if an earlier round has brought it into sync.
 */
function assessPeers(
  config: Config,
  { gathering, trusts, completed }: State,
  readings: readonly PeerReading[],
  average: Duration,
  now: Reading,
): Trusts {
  if (config.average === 'mean') return trusts;
  const inSync = readings.filter((r) => gathering?.inStep.has(r.of));
  return updateTrusts(
    trusts,
    inSync,
    average,
    config.gamma,
    completed === undefined ? undefined : elapsed(completed, now.raw),
  );
}

/**
 * Ends the round without a correction. A coordinator that was corrected under an earlier leader still lets other nodes
 * follow its clock, because there is no better clock.
 */
export function refuseRound(state: State, reason: string): Step<Berkeley> {
  const serving = state.sync.updates > 0 && state.sync.status !== 'synchronized' ? asReference(state.sync) : state.sync;
  // A coordinator that stays alone has nothing to correct, and must not keep the bounds of its devices wide.
  const lowersLimit = reason === noPeerAnswered && state.round > settlingRounds && serving.slewLimit > 0;
  const sync = lowersLimit ? { ...serving, slewLimit: ppm(0) } : serving;
  return {
    state: { ...state, sync, gathering: undefined },
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      { kind: 'emit', event: { kind: 'berkeley.round-refused', round: state.round, reason } },
      ...statusChange(state.sync, sync),
    ],
  };
}
