/**
 * A client that runs its clock along a line through the exchanges of the last minute, at the server's rate as well as at its time.
 *
 * Each exchange narrows what is sure of the server's clock, and renews the claim; each reading lays the line anew, and corrects the clock.
 */
import { square } from '../../maths.ts';
import type { Reading } from '../../protocol.ts';
import { atMost, type Duration, elapsed, microseconds, type Ppm, ppm, type RawTime, sum } from '../../time.ts';
import { fitLine, readAlong } from '../estimation/along.ts';
import { exchangeOf, farthest, growthOf, keepingUp, steadyBound, targetAt, toldBy } from '../estimation/remote-target.ts';
import type { Steady } from '../estimation/steady-rates.ts';
import type { Sure } from '../estimation/sure.ts';
import { begun, heard, type Track } from '../estimation/track.ts';
import { isHoldoverOver, ownEstimate } from '../holdover.ts';
import { apart, disrupted, type ErrorBound, type SyncState, targetOf } from '../sync-state.ts';
import type { Sample } from './estimators.ts';
import type { Reply } from './messages.ts';
import type { Conclusion } from './reading.ts';
import type { Config, State } from './vocabulary.ts';

/** Takes one exchange. Where there is a claim it is made anew, and withdrawn where the exchange contradicts what was sure. */
export function hear(config: Config, state: State, sample: Sample, reply: Reply, departed: RawTime, now: Reading): State {
  const before = state.track ?? begun(now.raw, ppm(now.frequency - reply.frequency));
  const track = heard(before, exchangeOf(reply, departed, sample.received, state.leastDelay), config.rho);
  const holdover = isHoldoverOver(track) ? undefined : state.holdover;
  return { ...state, track, holdover, sync: claimed(config, state.sync, track, sample, reply, now) };
}

function claimed(config: Config, sync: SyncState, { sure, steady, contradicted }: Track, sample: Sample, reply: Reply, now: Reading): SyncState {
  if (contradicted) return disrupted(sync, 'a clock jumped, stands still or races: what was heard of the leader cannot all be true');
  if (sync.errorBound === undefined) return sync;
  const errorBound = boundOf(config, { sure, steady }, sample, reply, (targetOf(now) - now.raw) as Duration, now.frequency);
  return { ...sync, status: 'synchronized', why: 'the leader was heard', errorBound };
}

/** What is known of the server's raw clock: surely, and if crystals are steady. */
interface Known {
  readonly sure: Sure;
  readonly steady: Steady | undefined;
}

/** The claim for a target clock that is `target` ahead of the raw one, and gains on it by `frequency`. */
function boundOf({ rho }: Config, { sure, steady }: Known, sample: Sample, reply: Reply, target: Duration, frequency: Ppm): ErrorBound {
  const { pending, limit } = reply;
  const told = toldBy(reply);
  // The server told its pending slew when it stamped; it may have slewed on since.
  const slewed = atMost(elapsed(sample.sent, sure.at), limit);
  const steadily = steadyBound(steady, sure, told, target, frequency, limit);
  return {
    leaderPending: pending,
    error: sum(farthest(sure, told, target), slewed),
    asOf: sure.at,
    growth: growthOf(rho, reply.frequency, frequency, limit),
    steady: steadily && { ...steadily, error: sum(steadily.error, slewed) },
  };
}

/** What a reading comes to whose last sample and answer these are. */
export function conclude(config: Config, state: State, last: Sample, newest: Reply, now: Reading): Conclusion {
  const { track, holdover } = state;
  const measured = track && fitLine(config.discipline, track);
  if (track === undefined || measured === undefined) return { kind: 'contradiction', why: 'the last exchange contradicts itself' };
  // A leader that has corrected itself only a few times is still learning the group's time. One that never has is the group's time.
  const settling = newest.updates > 0 ? { maxWeight: square(newest.updates) } : {};
  const prediction = holdover && { remote: toldBy(newest), group: ownEstimate(holdover.clock), evidence: holdover.evidence, ...settling };
  const { line, sure, steady, ahead } = readAlong(config.discipline, measured, track, now.raw, config.rho, prediction);
  const correction = microseconds(targetAt(toldBy(newest), now.raw, ahead));
  const frequency = keepingUp(newest.frequency, line.rate);
  const errorBound = boundOf(config, { sure, steady }, last, newest, correction, frequency);
  const sample = {
    at: now.raw,
    correction,
    pending: newest.pending,
    error: errorBound.error,
    growth: errorBound.growth,
    free: microseconds(ahead),
    apart: apart(config.rho),
  };
  return { kind: 'accepted', errorBound, sample, frequency, line, steady };
}
