/**
 * Cristian's clock synchronisation (Cristian 1989, "Probabilistic clock synchronization", Distributed Computing
 * 3(3):146-158).
 *
 * The leader is the time server, and in every period each client sets its clock to the server's. This file has the five
 * steps of such a reading, and `shared/algorithms/clocks/cristian/estimators.ts` has the formulas. To follow the paper, read
 * `targetOf(now)` as "this node's clock". A client times round trips on its raw clock, which no correction moves.
 *
 * `discipline: offset` runs these steps as they stand. The other disciplines also correct the rate of the clock
 * (`fitted/`). The code in `safeguards/` keeps the error bound, and handles faults and changes of leader.
 */
import { rateScaleOf } from '../../../core/correction-policy.ts';
import {
  chainTransition,
  type NodeId,
  type Protocol,
  type Reading,
  type Step,
  unchanged,
} from '../../../core/protocol.ts';
import { type Duration, minus, type Ppm, type RawTime } from '../../../core/time.ts';
import { afterRefusal, beyondPanicLimit, planCorrection, withFrequency } from '../correction.ts';
import { type ClockHandlers, createClockProtocol, handleSilenceTimer } from '../handlers.ts';
import { type SyncState, statusChange, targetOf } from '../sync-state.ts';
import {
  type Estimate,
  estimate,
  estimateAsTextbook,
  exactAssumptions,
  roundTrip,
  type Sample,
  type Samples,
} from './estimators.ts';
import { readingEvents } from './events.ts';
import { fittedMethod } from './fitted/method.ts';
import type { Reply, Request } from './messages.ts';
import { type ConfigWithMethod, paperMethod } from './method.ts';
import { beginSpreading, failReading, recordReading, withdrawBound } from './safeguards/adjust.ts';
import { withAdoption } from './safeguards/adopt.ts';
import { handleDeposed, handleLeader } from './safeguards/leader-change.ts';
import { addSample, ignoreMessage, noteSample, rejectReply } from './safeguards/samples.ts';
import { describeServer } from './safeguards/time-server.ts';
import { type Config, type Cristian, type CurrentReading, defaults, initialState, type State } from './types.ts';

export { type Config, type Cristian, defaults } from './types.ts';

/** Every period, the client starts a reading of the server's clock. */
function startReading(config: ConfigWithMethod, state: State, now: Reading): Step<Cristian> {
  const unfinished = config.method.usesUnfinishedReading ? state.exchanges : undefined;
  const before = unfinished === undefined ? unchanged(state) : adjustClock(config, state, unfinished, now);
  const asked = sendRequest(config, before.state, { attempts: 0, awaited: undefined, samples: [], newest: undefined });
  const timer = { kind: 'set-timer', timer: 'cristian.reading', after: config.period } as const;
  return { state: asked.state, effects: [...before.effects, timer, ...asked.effects] };
}

/** Step 1. The client asks the server for the time. Requests are numbered, so that a late reply is not misread. */
function sendRequest(config: ConfigWithMethod, state: State, exchanges: CurrentReading): Step<Cristian> {
  const { leader } = state.sync;
  if (leader === undefined) return unchanged({ ...state, exchanges });
  const attempt = state.attempt + 1;
  const message: Request = { kind: 'cristian.request', attempt, incarnation: state.member.incarnation };
  return {
    state: { ...state, attempt, exchanges: { ...exchanges, awaited: attempt, attempts: exchanges.attempts + 1 } },
    effects: [
      { kind: 'send', to: leader, message },
      {
        kind: 'set-timer',
        timer: 'cristian.attempt',
        after: config.method.requestSpacing(state) ?? config.answerWithin,
      },
    ],
  };
}

/**
 * Step 2. The server replies at once with its clock, T. It returns `origin`, the time at which the request left the
 * client. A node that has not seen any term yet does not reply. `selfSlew` is the rate at which a leader may slew.
 */
export function answerTimeRequest(
  sync: SyncState,
  { attempt, incarnation }: Request,
  origin: RawTime,
  now: Reading,
  selfSlew: Ppm,
): Reply | undefined {
  const { term } = sync;
  if (term === undefined) return undefined;
  const clock = targetOf(now);
  return {
    kind: 'cristian.reply',
    attempt,
    incarnation,
    origin,
    arrived: now.raw,
    term,
    clock,
    ...describeServer(sync, now, selfSlew),
  };
}

/**
 * Step 3. The client measures the round trip, 2D. The longer it is, the less the reply says about the server's clock.
 * So the client discards a reply whose round trip exceeds 2U (`acceptWithin`), and keeps any other as a sample.
 */
function handleReply(
  config: ConfigWithMethod,
  state: State,
  from: NodeId,
  reply: Reply,
  departed: RawTime,
  now: Reading,
): Step<Cristian> {
  const sample: Sample = { sent: reply.origin, received: now.raw, server: reply.clock };
  const isTooSlow = roundTrip(sample) > config.acceptWithin;
  const handled = chainTransition(noteSample(state, from, sample), (next) =>
    isTooSlow ? ignoreMessage(next, 'slow', from) : addSample(config, next, from, sample, reply, departed, now),
  );
  const waitsForTimer = config.method.requestSpacing(state) !== undefined && !isComplete(config, handled.state);
  return waitsForTimer ? handled : chainTransition(handled, (next) => endAttempt(config, next, now));
}

/** After a reply or a timeout, the client tries again, until it has enough samples or has made k attempts. */
function endAttempt(config: ConfigWithMethod, state: State, now: Reading): Step<Cristian> {
  const { exchanges } = state;
  if (exchanges === undefined) return unchanged(state);
  return isComplete(config, state) ? adjustClock(config, state, exchanges, now) : sendRequest(config, state, exchanges);
}

const isComplete = ({ samples, attempts }: Config, { exchanges }: State): boolean =>
  exchanges === undefined || exchanges.samples.length >= samples || exchanges.attempts >= attempts;

/**
 * Step 4. The client estimates the server's clock, by default from the sample with the shortest round trip. When that
 * reply arrived, the server's clock showed about T + D: its time plus half the round trip. See `estimateSingle`.
 */
function estimateServerClock(
  { estimator, rho, policy }: Config,
  { leastDelay }: State,
  samples: Samples,
): Estimate | undefined {
  const assumptions = exactAssumptions(rho, leastDelay);
  const isTextbook = rateScaleOf(policy) > 1 && estimator !== 'intersection';
  return (isTextbook ? estimateAsTextbook : estimate)(estimator, samples, assumptions);
}

/**
 * Step 5. The client adjusts its clock. A reading without any sample has failed, and changes nothing.
 *
 *     adjustment = the estimate of the server's clock - the client's clock
 *
 * Except just after its start, the client slews: its clock runs slightly fast or slow until the adjustment is complete,
 * so it never goes backwards. The paper calls this amortisation (section 5).
 */
function adjustClock(config: ConfigWithMethod, before: State, reading: CurrentReading, now: Reading): Step<Cristian> {
  const state = { ...before, exchanges: undefined };
  const { leader } = state.sync;
  const [first, ...rest] = reading.samples;
  if (leader === undefined) return unchanged(state);
  if (first === undefined || reading.newest === undefined) return failReading(state, 'timeout', leader);
  const samples: Samples = [first, ...rest];
  const conclusion = config.method.conclude(state, samples, reading.newest, now);
  if (conclusion.kind === 'contradiction') return withdrawBound(state, 'contradiction', leader, conclusion);

  // Both clocks are given as their distance from the client's raw clock.
  const serverClock = conclusion.sample.correction;
  const ownClock = (targetOf(now) - now.raw) as Duration;
  const by = minus(serverClock, ownClock);
  const adjustment = planCorrection(state.sync, by, config.policy);
  if (adjustment === undefined)
    return afterRefusal(by, withdrawBound(state, 'panic', leader, { why: beyondPanicLimit }));
  const next = recordReading(config, state, conclusion);
  return {
    state: next,
    effects: [
      { kind: 'clear-timer', timer: 'cristian.attempt' },
      ...readingEvents(config, state, {
        of: leader,
        samples,
        attempts: reading.attempts,
        ownClock,
        conclusion,
        adjustment,
      }),
      { kind: 'adjust-clock', adjustment: withFrequency(adjustment, conclusion.frequency, now) },
      ...statusChange(state.sync, next.sync),
      ...beginSpreading(config, state, next),
      { kind: 'set-timer', timer: 'cristian.silence', after: (3 * config.period) as Duration },
    ],
  };
}

/** The client. Every member also runs `answerTimeRequest`, whichever clock algorithm the cluster uses. */
export function cristian(settings: Config = defaults): Protocol<Cristian> {
  const { discipline } = settings;
  const method =
    discipline === 'offset' ? paperMethod(settings, estimateServerClock) : fittedMethod(settings, discipline);
  const config = { ...settings, method };
  const client: ClockHandlers<Cristian> = {
    initial: (member) => initialState(config, member),
    timers: {
      'cristian.reading': (state, now) => startReading(config, state, now),
      'cristian.attempt': (state, now) => endAttempt(config, state, now),
      'cristian.silence': (state) => handleSilenceTimer(state, 'cristian.silence', config.voidAfter),
    },
    receive(state, from, message, departed, now) {
      if (message.kind !== 'cristian.reply') return unchanged(state);
      return rejectReply(config, state, from, message, now) ?? handleReply(config, state, from, message, departed, now);
    },
    onLeader: (state, leader, now) => handleLeader(config, state, leader, now),
    onDeposed: handleDeposed,
  };
  return createClockProtocol(withAdoption(config, client));
}
