/**
 * The coordinator's side of a round: probe every peer, average the clocks that agree, tell each how far to move, and
 * correct its own clock last.
 */
import { type Adjustment, type Effect, type NodeId, peers, type Reading, type Step } from '../../protocol.ts';
import { type Duration, elapsed, minus, none, type Ppm, ppm, type RawTime, sum } from '../../time.ts';
import { median } from '../agreement.ts';
import { correction, steered } from '../correction.ts';
import { fitted } from '../disciplines/index.ts';
import { correctedBy, isNewer, isStale, reference, statusChange, targetOf } from '../sync-state.ts';
import { decide } from './decision.ts';
import type { Report, Unfinished } from './messages.ts';
import { changes, judged, type Trusts } from './outliers.ts';
import { type PeerReading, peerReading, probed } from './probes.ts';
import * as steady from './steady.ts';
import { type Berkeley, type Config, ignored, noPeerAnswered, type State } from './vocabulary.ts';

/** Ends the round that was spread over the last period, if one was, and begins the next. */
export function next(config: Config, state: State, now: Reading): Step<Berkeley> {
  return config.discipline === 'offset' || state.completed === undefined ? poll(config, state, now) : gathered(config, state, now);
}

/** Probes every peer at once. */
function poll(config: Config, state: State, now: Reading): Step<Berkeley> {
  const { term } = state.sync;
  if (term === undefined) return { state, effects: [] };
  const round = state.round + 1;
  const polled = peers(state.member);
  const probes = Array.from({ length: config.probes }, (_, probe) => probe);
  return {
    state: { ...state, round, gathering: steady.gatheringSince(now) },
    effects: [
      { kind: 'emit', event: { kind: 'berkeley.round-started', round, polled: polled.length } },
      ...probes.flatMap((probe) => polled.map((to) => ({ kind: 'send', to, message: { kind: 'berkeley.poll', term, round, probe } }) as const)),
      { kind: 'set-timer', timer: 'berkeley.gather', after: config.gather },
      { kind: 'set-timer', timer: 'berkeley.round', after: config.period },
    ],
  };
}

export function take(config: Config, state: State, from: NodeId, report: Report, departed: RawTime, now: Reading): Step<Berkeley> {
  const { term, round, clock, inStep, arrived, incarnation } = report;
  const { gathering, sync } = state;
  if (isStale(sync, term)) return ignored(state, 'stale-term', from);
  if (gathering === undefined || isNewer(sync, term) || round !== state.round) return ignored(state, 'stale-round', from);
  const start = gathering.starts.get(from) ?? incarnation;
  if (incarnation < start) return ignored(state, 'stale-round', from);
  const answer = probed(gathering.sent, start === incarnation ? gathering.probed.get(from) : undefined, {
    peer: clock,
    asked: arrived,
    target: targetOf(now),
    raw: now.raw,
  });
  const heard: State = {
    ...state,
    followed:
      config.discipline === 'offset'
        ? state.followed
        : new Map(state.followed).set(from, steady.follow(config, state.followed.get(from), report, departed, now)),
    gathering: {
      ...gathering,
      starts: new Map(gathering.starts).set(from, incarnation),
      probed: new Map(gathering.probed).set(from, answer),
      inStep: inStep === null ? gathering.inStep : new Map(gathering.inStep).set(from, inStep),
    },
  };
  if (gathering.spread > 0) return { state: heard, effects: [] };
  const complete = peers(state.member).every((id) => heard.gathering?.probed.get(id)?.answers === config.probes);
  return complete ? gathered(config, heard, now) : { state: heard, effects: [] };
}

/** A round is over: all have answered, or were waited for. The next one is spread, if it can be. */
export function gathered(config: Config, state: State, now: Reading): Step<Berkeley> {
  const over = finish(config, state, now);
  if (config.discipline === 'offset' || over.state.completed === undefined) return over;
  const begun = steady.begin(config, over.state, now);
  return { state: begun.state, effects: [...over.effects, ...begun.effects] };
}

function finish(config: Config, state: State, now: Reading): Step<Berkeley> {
  const { gathering, sync, round } = state;
  if (gathering === undefined) return { state, effects: [] };
  const { lines, held } = steady.read(config, state, now);
  const idle: State = { ...state, gathering: undefined };
  const span = elapsed(gathering.sent.raw, now.raw);
  // Delays that add up to less than nothing belong to a clock that jumped in the middle of the round.
  const readings =
    config.discipline === 'offset'
      ? [...gathering.probed].map(([of, p]) => peerReading(of, p, span, config.rho)).filter((r) => r.error > 0)
      : lines.map(({ reading }) => reading);
  if (readings.length === 0 && peers(state.member).length > 0) return refuse(idle, noPeerAnswered);
  const { voters, rule, agreement } = decide(config, state, readings, held?.adopted === true, now);
  if (agreement.kind === 'refused') return refuse(idle, agreement.reason);
  const frequency = steady.commonRate(
    readings,
    voters.map(({ of }) => of),
    held,
    config,
  );
  const decided = correction(sync, agreement.average, config.policy);
  if (decided === undefined) return refuse(idle, 'the average lies beyond the panic limit');
  // Slew and frequency together are no more than others are told.
  const own = decided.how === 'step' ? decided : { ...decided, rate: ppm(ownSlewRate(config, state, decided.by, now) - Math.abs(frequency)) };

  // The coordinator is in step with the group where it could read most of the group well enough.
  const error = readings.length > 0 ? median(readings.map((r) => r.error)) : none;
  const corrected = reference(correctedBy(sync, { error, asOf: now.raw }, round));
  const unfinished = afterwards(config, own, now);
  const adjustPeer = (r: PeerReading): Effect<Berkeley> => adjust(config, state, r, agreement.average, frequency, unfinished);
  const trusts = trusted(config, state, readings, agreement.average, now);
  return {
    state: { ...idle, sync: corrected, trusts, completed: now.raw, followed: steady.laid(state.followed, lines) },
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      ...readings.map(({ asOf: _, rate: __, steady: ___, ...r }) => ({ kind: 'emit', event: { kind: 'berkeley.sampled', ...r } }) as const),
      ...lines.map(({ reading, line, heard }) => ({ kind: 'emit', event: fitted(reading.of, line, heard) }) as const),
      {
        kind: 'emit',
        event: {
          kind: 'berkeley.round-finished',
          round,
          average: agreement.average,
          agreeing: agreement.agreeing,
          heard: readings.length + 1,
          averaged: voters.map((v) => v.of),
          rule,
        },
      },
      ...changes(state.trusts, trusts, readings).map((event) => ({ kind: 'emit', event }) as const),
      ...readings.map(adjustPeer),
      { kind: 'emit', event: { kind: 'berkeley.adjusted', round, by: own.by, how: own.how } },
      { kind: 'adjust-clock', adjustment: steered(own, frequency, now) },
      ...statusChange(sync, corrected),
    ],
  };
}

/**
 * How fast the coordinator slews itself: at the leader's slow rate, unless that would take longer than a period and no peer relies on it. That is so
 * before it serves its clock, and while a faster slew is still under way, because every bound given out meanwhile allows for that rate.
 */
function ownSlewRate({ period, policy }: Config, { sync }: State, by: Duration, now: Reading): Ppm {
  const needed = Math.ceil((Math.abs(by + now.pending) * 1e6) / period);
  const allowed = sync.status === 'synchronized' ? now.slewing : policy.follower;
  return ppm(Math.max(policy.leader, Math.min(needed, allowed)));
}

/** A coordinator that was corrected under an earlier leader serves its clock even so, because there is no better one. */
function refuse(state: State, reason: string): Step<Berkeley> {
  const sync = state.sync.updates > 0 && state.sync.status !== 'synchronized' ? reference(state.sync) : state.sync;
  return {
    state: { ...state, sync },
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      { kind: 'emit', event: { kind: 'berkeley.round-refused', round: state.round, reason } },
      ...statusChange(state.sync, sync),
    ],
  };
}

/** What of the coordinator's own correction is unfinished once it has made it, and how fast it may slew itself then. */
function afterwards(config: Config, own: Adjustment, now: Reading): Unfinished {
  const pending = own.how === 'slew' ? sum(now.pending, own.by) : now.pending;
  const slewing = own.how === 'slew' ? own.rate : now.slewing;
  const corrected = sum((targetOf(now) - now.raw) as Duration, own.by);
  return { corrected, pending, limit: ppm(pending === 0 ? config.policy.leader : Math.max(slewing, config.policy.leader)) };
}

function adjust(
  { rho }: Config,
  { sync: { term }, round, gathering }: State,
  { of, offset, error, asOf, rate, steady: steadily }: PeerReading,
  to: Duration,
  common: Ppm,
  unfinished: Unfinished,
): Effect<Berkeley> {
  const incarnation = gathering?.starts.get(of);
  if (term === undefined || incarnation === undefined) throw new Error('a coordinator has a term, and has heard whom it adjusts');
  const frequency = steady.frequencyAt(common, rate);
  const limit = steady.partingBeside(rho, common, frequency, unfinished.limit);
  const narrower = steadily === undefined ? null : steady.claimWithin(steadily, common, frequency, unfinished.limit);
  return {
    kind: 'send',
    to: of,
    message: {
      kind: 'berkeley.adjust',
      term,
      round,
      incarnation,
      by: minus(to, offset),
      frequency,
      error,
      asOf,
      steady: narrower,
      ...unfinished,
      limit,
    },
  };
}

/** The plain mean has no guard; that is its lesson. Peers that were not in step are yet to be judged. */
function trusted(config: Config, { gathering, trusts, completed }: State, readings: readonly PeerReading[], to: Duration, now: Reading): Trusts {
  if (config.average === 'mean') return trusts;
  const inStep = readings.filter((r) => gathering?.inStep.has(r.of));
  return judged(trusts, inStep, to, config.gamma, completed === undefined ? undefined : elapsed(completed, now.raw));
}
