/**
 * A client that follows a line fitted to the exchanges of the last minute, and so matches the server's rate as well as
 * its time.
 *
 * Each exchange narrows the bounds on the server's clock and renews the error bound. Each reading (the exchanges of one
 * period) fits a new line and corrects the clock.
 */
import { square } from '../../../../core/maths.ts';
import type { Reading } from '../../../../core/protocol.ts';
import {
  type Duration,
  elapsed,
  maxDriftOver,
  microseconds,
  type Ppm,
  ppm,
  type RawTime,
  sum,
} from '../../../../core/time.ts';
import type { DisciplineDescriptor } from '../../disciplines/descriptor.ts';
import { evaluateFit, fitLine } from '../../estimation/fit.ts';
import type { OffsetBounds } from '../../estimation/offset-bounds.ts';
import {
  computeSteadyBound,
  exchangeOf,
  growthOf,
  matchingFrequency,
  maxTargetError,
  targetAt,
  targetClockOf,
} from '../../estimation/remote-target.ts';
import type { SteadyOffsetBounds } from '../../estimation/steady-rates.ts';
import { addExchange, emptyTrack, type Track } from '../../estimation/track.ts';
import { isHoldoverOver, ownEstimate } from '../../holdover.ts';
import { type ErrorBound, markDisrupted, maxRelativeDrift, type SyncState, targetOf } from '../../sync-state.ts';
import type { Sample } from '../estimators.ts';
import type { Reply } from '../messages.ts';
import type { Conclusion } from '../safeguards/reading.ts';
import type { Config, State } from '../types.ts';

/**
 * Records one exchange. An existing error bound is renewed, or withdrawn if the exchange contradicts the earlier ones.
 */
export function recordExchange(
  config: Config,
  state: State,
  sample: Sample,
  reply: Reply,
  departed: RawTime,
  now: Reading,
): State {
  const before = state.track ?? emptyTrack(now.raw, ppm(now.frequency - reply.frequency));
  const track = addExchange(before, exchangeOf(reply, departed, sample.received, state.leastDelay), config.rho);
  const holdover = isHoldoverOver(track) ? undefined : state.holdover;
  return { ...state, track, holdover, sync: renewErrorBound(config, state.sync, track, sample, reply, now) };
}

function renewErrorBound(
  config: Config,
  sync: SyncState,
  { bounds, steady, contradicted }: Track,
  sample: Sample,
  reply: Reply,
  now: Reading,
): SyncState {
  if (contradicted)
    return markDisrupted(
      sync,
      'a clock jumped, froze or drifts too fast: the replies of the leader contradict each other',
    );
  if (sync.errorBound === undefined) return sync;
  const errorBound = computeErrorBound(
    config,
    { bounds, steady },
    sample,
    reply,
    (targetOf(now) - now.raw) as Duration,
    now.frequency,
  );
  return { ...sync, status: 'synchronized', why: 'the leader replied', errorBound };
}

/**
 * The bounds on the server's raw clock: the guaranteed ones, and those that assume that the rates of the raw clocks
 * change only slowly.
 */
interface ServerBounds {
  readonly bounds: OffsetBounds;
  readonly steady: SteadyOffsetBounds | undefined;
}

/**
 * The error bound for a target clock that is `target` ahead of the raw clock, and runs faster than the raw clock by
 * `frequency`.
 */
function computeErrorBound(
  { rho }: Config,
  { bounds, steady }: ServerBounds,
  sample: Sample,
  reply: Reply,
  target: Duration,
  frequency: Ppm,
): ErrorBound {
  const { pending, limit } = reply;
  const remote = targetClockOf(reply);
  // The reply says how much correction the server still had to apply. The server may have applied more of it since.
  const slewed = maxDriftOver(elapsed(sample.sent, bounds.at), limit);
  const steadyBound = computeSteadyBound(steady, bounds, remote, target, frequency, limit);
  return {
    leaderPending: pending,
    error: sum(maxTargetError(bounds, remote, target), slewed),
    asOf: bounds.at,
    growth: growthOf(rho, reply.frequency, frequency, limit),
    steady: steadyBound && { ...steadyBound, error: sum(steadyBound.error, slewed) },
  };
}

/** Computes the result of a reading from its last sample and reply. */
export function concludeFromFit(
  config: Config,
  discipline: DisciplineDescriptor,
  state: State,
  last: Sample,
  newest: Reply,
  now: Reading,
): Conclusion {
  const { track, holdover } = state;
  const measured = track && fitLine(discipline, track, config.policy);
  if (track === undefined || measured === undefined)
    return { kind: 'contradiction', why: 'the last exchange contradicts itself' };
  // A leader with only a few corrections is still learning the group's time. A leader with none defines the group's
  // time, and so does one that has stopped correcting its clock.
  const settling = newest.updates > 0 && newest.limit > 0 ? { maxWeight: square(newest.updates) } : {};
  const prediction = holdover && {
    remote: targetClockOf(newest),
    group: ownEstimate(holdover.clock),
    evidence: holdover.evidence,
    ...settling,
  };
  const { line, bounds, steady, ahead } = evaluateFit(discipline, measured, track, now.raw, config.rho, prediction);
  const correction = microseconds(targetAt(targetClockOf(newest), now.raw, ahead));
  const frequency = matchingFrequency(newest.frequency, line.rate);
  const errorBound = computeErrorBound(config, { bounds, steady }, last, newest, correction, frequency);
  const sample = {
    at: now.raw,
    correction,
    pending: newest.pending,
    error: errorBound.error,
    growth: errorBound.growth,
    free: microseconds(ahead),
    apart: maxRelativeDrift(config.rho),
  };
  return { kind: 'accepted', errorBound, sample, frequency, line, steady };
}
