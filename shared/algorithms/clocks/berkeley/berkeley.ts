/**
 * Berkeley clock synchronisation (Gusella and Zatti 1989, "The accuracy of the clock synchronization achieved by TEMPO
 * in Berkeley UNIX 4.3BSD", IEEE TSE 15(7):847-853).
 *
 * No node is assumed to know the true time. The leader is the coordinator, and in every period it moves all clocks to
 * their average. This file has the six steps of such a round, and `average.ts` has the average. To
 * follow the paper, read `targetOf(now)` as "this node's clock".
 *
 * `discipline: offset` runs these steps as they stand. The other disciplines also correct the rates of the clocks
 * (`fitted/`). The code in `safeguards/` adds error bounds, and handles faults and changes of leader.
 */

import type { Adjustment, Effect, NodeId, Protocol, Reading, Step } from '../../../core/protocol.ts';
import { chainTransition, peers, unchanged } from '../../../core/protocol.ts';
import { withEntry } from '../../../core/sets.ts';
import type { Duration, RawTime } from '../../../core/time.ts';
import { elapsed, half, maxDriftOver, microseconds, minus, ppm, shortest, sum } from '../../../core/time.ts';
import { planCorrection, withFrequency } from '../correction.ts';
import { createClockProtocol, handleSilenceTimer } from '../handlers.ts';
import { maxRelativeDrift, rhoOnOwnClock, statusChange, targetOf } from '../sync-state.ts';
import { decideAverage } from './average.ts';
import { roundEvents } from './events.ts';
import { fittedMethod } from './fitted/method.ts';
import type { Adjust, Poll, Report } from './messages.ts';
import { type ConfigWithMethod, type Measurement, paperMethod } from './method.ts';
import {
  buildAdjust,
  explainRefusal,
  findReadingFault,
  noteReport,
  planOwnCorrection,
  recordRound,
  refuseRound,
} from './safeguards/coordinator.ts';
import { ignoreIfInvalid, ignoreMessage } from './safeguards/guards.ts';
import { handleDeposed, handleLeader } from './safeguards/leader-change.ts';
import { awaitsMembers, membersAreMissing, notePeer } from './safeguards/missing-members.ts';
import { buildReport, notePoll, recordAdjustment, refuseAdjustment } from './safeguards/peer.ts';
import { keepFastest, listUnread, repeatPolls, repeatsPolls } from './safeguards/repeats.ts';
import { instantOf } from './safeguards/stopwatch.ts';
import type { Berkeley, Config, Decision, Gathering, PeerReading, State } from './types.ts';
import { defaults, emptyGathering, initialState, waitForReports } from './types.ts';

export { type Berkeley, type Config, defaults } from './types.ts';

/**
 * Step 1. The coordinator polls every peer, and notes its own clock, T1. It polls m times at once (`probes`), or else
 * repeats only the slow polls.
 */
function startRound(config: Config, state: State, now: Reading): Step<Berkeley> {
  const { term } = state.sync;
  if (term === undefined) return unchanged(state);
  const round = state.round + 1;
  const polled = peers(state.member);
  const polls = Array.from(
    { length: repeatsPolls(config) ? 1 : config.probes },
    (_, probe): Poll => ({ kind: 'berkeley.poll', term, round, probe }),
  );
  return {
    state: { ...state, round, gathering: emptyGathering(now) },
    effects: [
      { kind: 'emit', event: { kind: 'berkeley.round-started', round, polled: polled.length } },
      ...polls.flatMap((message) => polled.map((to) => ({ kind: 'send', to, message }) as const)),
      { kind: 'set-timer', timer: 'berkeley.gather', after: waitForReports(config) },
      { kind: 'set-timer', timer: 'berkeley.round', after: config.period },
    ],
  };
}

/** Step 2. A peer answers each poll at once with a report of its clock, T2. */
function handlePoll(
  config: Config,
  state: State,
  from: NodeId,
  poll: Poll,
  departed: RawTime,
  now: Reading,
): Step<Berkeley> {
  const next = notePoll(state, from, poll);
  const message = buildReport(config, next, poll, targetOf(now), departed, now);
  return { state: next, effects: [{ kind: 'send', to: from, message }, ...statusChange(state.sync, next.sync)] };
}

/**
 * Step 3. A report arrives when the coordinator's clock shows T3. The poll seems to have taken T2 - T1, and the report
 * T3 - T2. The coordinator keeps the minimum of each direction, even if they come from different polls (section 2).
 */
function handleReport(
  config: ConfigWithMethod,
  state: State,
  from: NodeId,
  report: Report,
  departed: RawTime,
  now: Reading,
): Step<Berkeley> {
  if (state.gathering === undefined) return unchanged(state);
  if (repeatsPolls(config)) {
    const fastest = { ...state.gathering, probed: keepFastest(config, state.gathering, from, report, now) };
    const noted = noteReport(config, state, fastest, from, report);
    return listUnread(config, noted).length === 0 ? endRound(config, noted, now) : unchanged(noted);
  }
  const { sent, probed, incarnations } = state.gathering;
  const forth = elapsed(sent.target, report.clock);
  const back = elapsed(report.clock, targetOf(now));
  const roundTrip = elapsed(sent.raw, now.raw);
  const first = { forth, back, roundTrip, answers: 0, since: report.arrived };
  const before = (incarnations.get(from) === report.incarnation ? probed.get(from) : undefined) ?? first;
  const summaries = withEntry(probed, from, {
    forth: shortest(before.forth, forth),
    back: shortest(before.back, back),
    roundTrip: shortest(before.roundTrip, roundTrip),
    answers: before.answers + 1,
    received: instantOf(now),
    since: Math.min(before.since, report.arrived) as RawTime,
  });
  const noted = noteReport(config, state, { ...state.gathering, probed: summaries }, from, report);
  const next = config.method.recordReport(noted, from, report, departed, now);
  const hasAllReports = peers(state.member).every((peer) => summaries.get(peer)?.answers === config.probes);
  return hasAllReports && !config.method.spreadsProbes(state) ? endRound(config, next, now) : unchanged(next);
}

/**
 * Step 3, continued. A peer's offset is its clock minus the coordinator's. If both directions are equally fast:
 *
 *     offset = (min(T2 - T1) - min(T3 - T2)) / 2
 *
 * If they are not, the offset is wrong by at most half the round trip. Each clock also drifts by at most rho:
 *
 *     error = (min(T2 - T1) + min(T3 - T2)) / 2 + 2 rho * (the length of the round)
 */
function estimateOffsets({ rho }: Config, { sent, probed }: Gathering, now: Reading): readonly PeerReading[] {
  const drift = maxDriftOver(elapsed(sent.raw, now.raw), maxRelativeDrift(rhoOnOwnClock(rho)));
  return [...probed].flatMap(([of, { forth, back, roundTrip, since }]) => {
    const offset = half(minus(forth, back));
    const error = sum(half(sum(forth, back)), drift, rounding);
    // A negative round trip shows that the peer's clock jumped during the round.
    return error > 0 ? [{ of, offset, error, roundTrip, asOf: since, rate: ppm(0) }] : [];
  });
}

const rounding = microseconds(1);

/** A round ends when all reports have arrived, or when the wait for them is over. */
const endRound = (config: ConfigWithMethod, state: State, now: Reading): Step<Berkeley> =>
  chainTransition(averageClocks(config, state, now), (ended) => config.method.startSpreadRound(ended, now));

/**
 * Step 4. The coordinator averages the offsets, including its own, which is zero. So that a faulty clock does not move
 * the others, the default rule leaves out the clocks that disagree with a majority.
 *
 *     average = the mean of the largest set of offsets within gamma of each other
 */
function averageClocks(config: ConfigWithMethod, state: State, now: Reading): Step<Berkeley> {
  if (state.gathering === undefined) return unchanged(state);
  const measurement = config.method.readPeers(state, state.gathering, now);
  const fault = findReadingFault(config, state, state.gathering, measurement, now);
  if (fault !== undefined) return refuseRound(config, state, fault, now);
  const decision = decideAverage(config, state, measurement);
  if ('reason' in decision) return refuseRound(config, state, explainRefusal(state.gathering, decision, now), now);
  if (awaitsMembers(config, state, measurement, decision)) return refuseRound(config, state, membersAreMissing, now);
  return sendAdjustments(config, state, measurement, decision, now);
}

/**
 * Step 5. The coordinator sends an adjustment to every peer that it has read, even to one that was left out of the
 * average. It adjusts its own clock by the average.
 *
 *     adjustment = average - the peer's offset
 *
 * An adjustment is a difference and not a time, so the delay of this message does not matter.
 */
function sendAdjustments(
  config: Config,
  state: State,
  measurement: Measurement,
  decision: Decision,
  now: Reading,
): Step<Berkeley> {
  const { average } = decision;
  const rates = measurement.planRates(decision.voters);
  const own = planOwnCorrection(config, state, measurement.readings, average, rates.common, now);
  const adjustment = withFrequency(own.adjustment, rates.common, now);
  const adjustments = measurement.readings.map((peer): Effect<Berkeley> => {
    const by = minus(average, peer.offset);
    return { kind: 'send', to: peer.of, message: buildAdjust(state, peer, by, rates, own.clock) };
  });
  const next = recordRound(config, state, measurement, decision, own, now);
  return {
    state: next,
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      ...roundEvents(state, next, measurement, decision),
      ...adjustments,
      ...(own.unapplied === 0
        ? adjustClock(state.round, adjustment)
        : [...ignoreMessage(state, 'panic', state.member.self).effects, { kind: 'adjust-clock', adjustment } as const]),
      ...statusChange(state.sync, next.sync),
    ],
  };
}

/**
 * Step 6. A peer adds the adjustment to its clock. Except just after its start, it slews: the clock runs slightly fast
 * or slow until the adjustment is complete, so it never goes backwards.
 */
function handleAdjust(config: Config, state: State, from: NodeId, adjust: Adjust, now: Reading): Step<Berkeley> {
  const adjustment = planCorrection(state.sync, adjust.by, config.policy);
  if (adjustment === undefined) return refuseAdjustment(state, from);
  const next = recordAdjustment(config, state, adjust, now);
  return {
    state: next,
    effects: [
      ...adjustClock(adjust.round, withFrequency(adjustment, adjust.frequency, now)),
      ...statusChange(state.sync, next.sync),
      { kind: 'set-timer', timer: 'berkeley.silence', after: (3 * config.period) as Duration },
    ],
  };
}

const adjustClock = (round: number, adjustment: Adjustment): readonly Effect<Berkeley>[] => [
  { kind: 'emit', event: { kind: 'berkeley.adjusted', round, by: adjustment.by, how: adjustment.how } },
  { kind: 'adjust-clock', adjustment },
];

export function berkeley(settings: Config = defaults): Protocol<Berkeley> {
  const { discipline } = settings;
  const method = discipline === 'offset' ? paperMethod(settings, estimateOffsets) : fittedMethod(settings, discipline);
  const config = { ...settings, method };
  return createClockProtocol<Berkeley>({
    initial: initialState,
    timers: {
      'berkeley.round': (state, now) => (method.spreadsProbes(state) ? endRound : startRound)(config, state, now),
      'berkeley.probe': method.sendNextProbe,
      'berkeley.gather': (state, now) => repeatPolls(config, state, now) ?? endRound(config, state, now),
      'berkeley.silence': (state) => handleSilenceTimer(state, 'berkeley.silence', config.voidAfter),
    },
    receive(state, from, message, departed, now) {
      const ignored = ignoreIfInvalid(state, from, message);
      if (ignored !== undefined) return ignored;
      if (message.kind === 'berkeley.poll') return handlePoll(config, state, from, message, departed, now);
      if (message.kind === 'berkeley.report') return handleReport(config, state, from, message, departed, now);
      return handleAdjust(config, state, from, message, now);
    },
    onLeader: (state, leader, now) => handleLeader(config, state, leader, now),
    onDeposed: handleDeposed,
    onPeer: notePeer,
  });
}
