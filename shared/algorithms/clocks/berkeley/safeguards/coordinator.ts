/**
 * The coordinator's records of a round, and the limits on its own correction, on which the error bounds of its peers
 * rely.
 */

import {
  type Adjustment,
  type Effect,
  type NodeId,
  peers,
  type Reading,
  type Step,
} from '../../../../core/protocol.ts';
import { withEntry } from '../../../../core/sets.ts';
import { type Duration, minus, none, type Ppm, ppm, sum } from '../../../../core/time.ts';
import { planCorrection } from '../../correction.ts';
import { hastenSlew, limitLeaderSlew, raiseLimit } from '../../leader-slew.ts';
import { asReference, recordCorrection, statusChange, targetOf } from '../../sync-state.ts';
import type { Adjust, CoordinatorClock, Report } from '../messages.ts';
import type { Measurement, Rates } from '../method.ts';
import {
  type Berkeley,
  type Config,
  type Decision,
  type Gathering,
  noPeerAnswered,
  type PeerReading,
  type Refusal,
  type State,
  typicalError,
} from '../types.ts';
import { hasCorrectedPeer, reportedStatusOf } from './eligibility.ts';
import { maxRefusals, membersAreMissing } from './missing-members.ts';
import { compareReports, updateTrusts } from './outliers.ts';
import { hasJumpedSince, instantOf, isFrozenSince, timeSince } from './stopwatch.ts';

/** Records what a report says about its sender, apart from the time. */
export const noteReport = (
  config: Config,
  state: State,
  gathering: Gathering,
  from: NodeId,
  report: Report,
): State => ({
  ...state,
  lastReports: withEntry(state.lastReports, from, compareReports(state.lastReports.get(from), report)),
  gathering: {
    ...gathering,
    incarnations: withEntry(gathering.incarnations, from, report.incarnation),
    statuses: withEntry(gathering.statuses, from, reportedStatusOf(config, report)),
  },
});

/** A new coordinator allows for its own misreading of the group's time during this many rounds. */
const settlingRounds = 32;

/** A joining coordinator refuses at most this many rounds for their imprecision, because links may stay slow. */
const maxImpreciseRounds = 2;

/** The reason why the readings of this round must not be averaged, if there is one. */
export function findReadingFault(
  { gamma }: Config,
  { member, sync, round }: State,
  gathering: Gathering,
  { readings, isAdopting }: Measurement,
  now: Reading,
): string | undefined {
  if (readings.length === 0 && peers(member).length > 0) return noPeerAnswered;
  // Peers that were read only before a jump of the coordinator's clock still seem to agree with it.
  const { heardSinceJump, probed, lastSent } = gathering;
  const isOutdated = [...probed.values()].some(({ received }) =>
    [received, lastSent].some((at) => hasJumpedSince(at, now, gamma)),
  );
  if (isOutdated || (heardSinceJump !== undefined && heardSinceJump.size < probed.size))
    return 'a clock jumped at the end of the round';
  // The group keeps its time meanwhile. Devices would follow a coordinator that had misread it.
  const isJoining = (sync.updates === 0 || isAdopting) && hasCorrectedPeer(gathering) && round <= maxImpreciseRounds;
  return isJoining && typicalError(readings) > gamma ? "the replies were too slow to read the group's time" : undefined;
}

/** Clocks that agree seem to differ if they are read against a frozen one. */
export const explainRefusal = ({ lastSent }: Gathering, { reason }: Refusal, now: Reading): string =>
  isFrozenSince(lastSent, now) ? "the leader's clock has stopped, so it cannot compare the others" : reason;

interface OwnCorrection {
  readonly adjustment: Adjustment;
  readonly clock: CoordinatorClock;
  readonly unapplied: Duration;
}

/**
 * How the coordinator corrects its own clock by `by`, and its clock afterwards. Beyond the panic limit it corrects only
 * its rate. It then reports `by` as pending, so that its peers know how far its clock is from theirs.
 */
export function planOwnCorrection(
  config: Config,
  state: State,
  readings: readonly PeerReading[],
  by: Duration,
  frequency: Ppm,
  now: Reading,
): OwnCorrection {
  const { sync, round, completed, gathering } = state;
  const planned = planCorrection(sync, by, config.policy) ?? { how: 'slew', by: none, rate: config.policy.leader };
  // Clocks that were never corrected have no common time that could be misread.
  const isColdStart = completed === undefined && gathering !== undefined && !hasCorrectedPeer(gathering);
  const uncertainty = isColdStart || round > settlingRounds ? none : typicalError(readings);
  const { adjustment, limit } = limitLeaderSlew(config, sync, planned, { frequency, uncertainty }, now);
  const toSlew = planned.how === 'slew' ? sum(now.pending, planned.by) : now.pending;
  // A fast slew puts the followers' bounds at risk, so a clock that still agrees does without, unless it has jumped.
  const hasJumped = 2 * readings.filter(({ of }) => state.followed.get(of)?.jumped).length > readings.length;
  const tolerance = sum(typicalError(readings), hasJumped ? none : config.gamma);
  const unapplied = minus(by, planned.by);
  return {
    adjustment,
    unapplied,
    clock: {
      corrected: sum((targetOf(now) - now.raw) as Duration, by),
      pending: sum(toSlew, unapplied),
      limit: raiseLimit(config, limit, toSlew, tolerance),
    },
  };
}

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

/** The coordinator's state after a round that has a result. */
export function recordRound(
  { gamma }: Config,
  state: State,
  { readings, followed }: Measurement,
  { rule, average }: Decision,
  { clock, unapplied }: OwnCorrection,
  now: Reading,
): State {
  const { gathering, trusts, completed, round } = state;
  const sync = asReference(recordCorrection(state.sync, { error: typicalError(readings), asOf: now.raw }, round));
  // The rule `mean` averages all clocks and treats none as an outlier, so it assesses no reading.
  const assessed = rule === 'mean' ? [] : readings.filter(({ of }) => gathering?.statuses.get(of) === 'corrected');
  const since = completed === undefined ? undefined : timeSince(completed, now);
  return {
    ...state,
    sync: { ...sync, slewLimit: clock.limit, isRefusing: unapplied !== 0 },
    gathering: undefined,
    trusts: updateTrusts(trusts, assessed, average, gamma, since, state.lastReports),
    completed: instantOf(now),
    refusals: 0,
    answered: readings.map(({ of }) => of),
    unapplied,
    followed,
  };
}

/**
 * Ends the round without a correction. A coordinator that was corrected under an earlier leader still lets other nodes
 * follow its clock, because there is no better clock.
 */
export function refuseRound(config: Config, state: State, reason: string, now: Reading): Step<Berkeley> {
  const serving = state.sync.updates > 0 && state.sync.status !== 'synchronized' ? asReference(state.sync) : state.sync;
  // A coordinator that stays alone has nothing to correct, and must not keep the bounds of its devices wide.
  const lowersLimit = reason === noPeerAnswered && state.round > settlingRounds && serving.slewLimit > 0;
  const sync = lowersLimit ? { ...serving, slewLimit: ppm(0) } : serving;
  const answered = [...(state.gathering?.probed.keys() ?? [])];
  return {
    state: { ...state, sync, gathering: undefined, answered, refusals: answered.length === 0 ? 1 : state.refusals + 1 },
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      { kind: 'emit', event: { kind: 'berkeley.round-refused', round: state.round, reason } },
      ...retryRound(config, state, reason),
      ...hastenSlew(config, state.sync.slewLimit, now),
      ...statusChange(state.sync, sync),
    ],
  };
}

/** A member that has not answered needs time, and lasting refusals must not flood the links. */
function retryRound({ retryAfter }: Config, { refusals }: State, reason: string): readonly Effect<Berkeley>[] {
  const awaitsPeers = reason === noPeerAnswered || reason === membersAreMissing;
  if (retryAfter === undefined || awaitsPeers || refusals >= maxRefusals) return [];
  return [{ kind: 'set-timer', timer: 'berkeley.round', after: retryAfter }];
}
