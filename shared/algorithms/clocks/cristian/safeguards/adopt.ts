/**
 * A leader that has just started adopts the group's time before it serves its clock, that is, before clients may follow
 * that clock.
 *
 * The leader's own clock was never corrected, so serving it would move every client. The leader reads the other members
 * as a client would, and sets its clock to their median at once. One short reading cannot give a rate. So the leader
 * continues to read them, and slews, until it has as many measurements as a client keeps.
 */
import { type NodeId, peers, type Reading, type Step, unchanged } from '../../../../core/protocol.ts';
import {
  type Duration,
  elapsed,
  longest,
  microseconds,
  milliseconds,
  minus,
  none,
  ppm,
  type RawTime,
  shortest,
  sum,
} from '../../../../core/time.ts';
import { median } from '../../berkeley/averaging-rules.ts';
import { afterRefusal, planCorrection, withFrequency } from '../../correction.ts';
import { evaluateFit, fitLine } from '../../estimation/fit.ts';
import { ageBounds } from '../../estimation/offset-bounds.ts';
import { exchangeOf, maxTargetError, targetClockOf } from '../../estimation/remote-target.ts';
import { addExchange, emptyTrack, maxExchanges } from '../../estimation/track.ts';
import type { ClockHandlers } from '../../handlers.ts';
import { medianEstimate, remoteEstimate } from '../../holdover.ts';
import { limitLeaderSlew } from '../../leader-slew.ts';
import { recordCorrection, statusChange, targetOf } from '../../sync-state.ts';
import type { Reply } from '../messages.ts';
import type { ConfigWithMethod } from '../method.ts';
import type { Adoption, Config, Cristian, State } from '../types.ts';
import { startServing } from './time-server.ts';

/**
 * The first reading is short, because no client is served until it ends. It sends its requests during one
 * `answerWithin`, and then waits for another `answerWithin` for the last replies.
 */
const firstReading = ({ answerWithin }: Config): Duration => (2 * answerWithin) as Duration;

/** Schedules the first reading to end after `settle`, when clients that were never corrected start to send requests. */
export function beginAdoption(config: Config, state: State): Step<Cristian> {
  const wait = longest(none, minus(config.settle, firstReading(config)));
  return {
    state: { ...state, adoption: { sources: new Map(), uncorrected: new Set(), readings: 0, requests: 0 } },
    effects: [
      { kind: 'set-timer', timer: 'cristian.attempt', after: wait },
      { kind: 'set-timer', timer: 'cristian.reading', after: sum(wait, firstReading(config)) },
    ],
  };
}

/**
 * Wraps Cristian's client. While the leader is adopting the group's time, this file handles the client's timers and
 * replies.
 */
export function withAdoption(config: ConfigWithMethod, client: ClockHandlers<Cristian>): ClockHandlers<Cristian> {
  const { timers, receive } = client;
  return {
    ...client,
    timers: {
      ...timers,
      'cristian.reading': (state, now) =>
        state.adoption === undefined
          ? timers['cristian.reading'](state, now)
          : finishReading(config, state, state.adoption, now),
      'cristian.attempt': (state, now) =>
        state.adoption === undefined
          ? timers['cristian.attempt'](state, now)
          : askMembers(config, state, state.adoption),
    },
    receive: (state, from, message, departed, now) =>
      state.adoption !== undefined && message.kind === 'cristian.reply'
        ? handleMemberReply(config, state, state.adoption, from, message, departed, now)
        : receive(state, from, message, departed, now),
  };
}

function beginReading(config: Config, state: State, adoption: Adoption): Step<Cristian> {
  const asked = askMembers(config, state, { ...adoption, requests: 0 });
  return {
    state: asked.state,
    effects: [{ kind: 'set-timer', timer: 'cristian.reading', after: config.period }, ...asked.effects],
  };
}

function askMembers(config: Config, state: State, adoption: Adoption): Step<Cristian> {
  const attempt = state.attempt + 1;
  const requests = adoption.requests + 1;
  const message = { kind: 'cristian.request', attempt, incarnation: state.member.incarnation } as const;
  const asked = adoption.readings === 0 ? peers(state.member) : [...adoption.sources.keys()];
  const after = Math.ceil((adoption.readings === 0 ? config.answerWithin : config.period) / config.samples) as Duration;
  return {
    state: { ...state, attempt, adoption: { ...adoption, requests } },
    effects: [
      ...asked.map((to) => ({ kind: 'send', to, message }) as const),
      ...(requests < config.samples ? [{ kind: 'set-timer', timer: 'cristian.attempt', after } as const] : []),
    ],
  };
}

function handleMemberReply(
  config: Config,
  state: State,
  adoption: Adoption,
  from: NodeId,
  reply: Reply,
  departed: RawTime,
  now: Reading,
): Step<Cristian> {
  if (reply.incarnation !== state.member.incarnation) return unchanged(state);
  const known = adoption.sources.get(from);
  if (known === undefined && adoption.readings > 0) return unchanged(state);
  if (known === undefined && reply.updates === 0) {
    const uncorrected = new Set(adoption.uncorrected).add(from);
    return uncorrected.size === peers(state.member).length
      ? endAdoption(state, now)
      : unchanged({ ...state, adoption: { ...adoption, uncorrected } });
  }
  const before = known ?? {
    track: emptyTrack(now.raw, ppm(now.frequency - reply.frequency)),
    clock: targetClockOf(reply),
    isUsable: true,
  };
  const track = addExchange(before.track, exchangeOf(reply, departed, now.raw, state.leastDelay), config.rho);
  const sources = new Map(adoption.sources).set(from, {
    ...before,
    track,
    isUsable: before.isUsable && !track.contradicted,
  });
  return unchanged({ ...state, adoption: { ...adoption, sources } });
}

/**
 * The leader may always change its clock's rate by `policy.leader`. The frequency correction may use this fraction of
 * that limit, and the rest is left for slewing.
 */
const frequencyShare = 0.9;

/**
 * The clients would follow a leader that had misread the group's time. So a first reading with a larger error is
 * repeated, but only a few times, because links may stay slow.
 */
const maxFirstError = milliseconds(20);
const maxImpreciseReadings = 2;

/** Corrects the leader's clock to the median of the members that it has read, and begins the next reading. */
function finishReading(config: ConfigWithMethod, state: State, adoption: Adoption, now: Reading): Step<Cristian> {
  const { policy, rho, samples } = config;
  const { discipline, adoptsRate } = config.method.adoption;
  const sources = [...adoption.sources].filter(([, { isUsable }]) => isUsable);
  const [first] = sources;
  if (first === undefined) return endAdoption(state, now);
  const estimates = sources.flatMap(([, { clock, track }]) => {
    const line = fitLine(discipline, track, policy);
    if (line === undefined) return [];
    // A few slow replies can tilt the line far beyond the bounds that the earlier replies guarantee.
    const { ahead } = evaluateFit(discipline, line, track, now.raw, rho);
    return [remoteEstimate(clock, { at: now.raw, ahead, rate: line.rate })];
  });
  const group = medianEstimate(estimates, now.raw);
  const target = microseconds(group.ahead);
  const by = minus(target, (targetOf(now) - now.raw) as Duration);
  const planned = planCorrection(state.sync, by, policy);
  if (planned === undefined) return afterRefusal(by, endAdoption(state, now));
  const readings = adoption.readings + 1;
  const uncertainty = median(sources.map(([, { track }]) => microseconds((track.bounds.high - track.bounds.low) / 2)));
  if (state.sync.updates === 0 && uncertainty > maxFirstError && readings <= maxImpreciseReadings)
    return beginReading(config, state, { ...adoption, readings });

  const maxFrequency = frequencyShare * policy.leader;
  const frequency = ppm(adoptsRate ? Math.min(Math.max(group.rate, -maxFrequency), maxFrequency) : 0);
  const { adjustment, limit } = limitLeaderSlew(config, state.sync, planned, { frequency, uncertainty }, now);
  const [of, { track, clock }] = first;
  const error = maxTargetError(ageBounds(track.bounds, now.raw, rho), clock, target);
  const latest = track.exchanges.slice(-samples);
  // An exchange's `asked` time is `leastDelay` after the request left, so add that back.
  const roundTrip = sum(shortest(...latest.map(({ asked, at }) => elapsed(asked, at))), state.leastDelay);
  const sync = { ...startServing(recordCorrection(state.sync, { error, asOf: now.raw }), now), slewLimit: limit };
  const isOver = !adoptsRate || readings * samples >= maxExchanges;
  const next = isOver
    ? endAdoption({ ...state, sync }, now)
    : beginReading(config, { ...state, sync }, { ...adoption, readings });
  const read = {
    of,
    by: adjustment.by,
    how: adjustment.how,
    error,
    roundTrip,
    samples: latest.length,
    attempts: samples,
  };
  return {
    state: next.state,
    effects: [
      { kind: 'emit', event: { kind: 'cristian.read', ...read } },
      { kind: 'adjust-clock', adjustment: withFrequency(adjustment, frequency, now) },
      ...statusChange(state.sync, sync),
      ...next.effects,
    ],
  };
}

function endAdoption(state: State, now: Reading): Step<Cristian> {
  const sync = startServing(state.sync, now);
  return {
    state: { ...state, sync, adoption: undefined },
    effects: [
      { kind: 'clear-timer', timer: 'cristian.reading' },
      { kind: 'clear-timer', timer: 'cristian.attempt' },
      ...statusChange(state.sync, sync),
    ],
  };
}
