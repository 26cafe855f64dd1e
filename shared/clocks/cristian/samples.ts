/** Which replies become samples of a reading. */
import { type NodeId, type Reading, type Step, unchanged } from '../../protocol.ts';
import { none, type RawTime } from '../../time.ts';
import { isNewer, isStale, statusChange } from '../sync-state.ts';
import * as alongLine from './along-line.ts';
import { roundTrip, type Sample } from './estimators.ts';
import { led, unsynchronized } from './leader-change.ts';
import type { Reply } from './messages.ts';
import { disproves } from './reading.ts';
import type { Config, Cristian, Event, Exchanges, State } from './vocabulary.ts';

/** What becomes of a reply that says nothing of the leader's clock, or answers no request that is waited for; `undefined` for one that counts. */
export function refuse(config: Config, state: State, from: NodeId, reply: Reply, now: Reading): Step<Cristian> | undefined {
  const { sync, exchanges } = state;
  // A leader that was succeeded tells its successor's time, in the new term: what it says is no claim about its own clock.
  if (from !== sync.leader || from !== reply.term.node) return ignored(state, 'not-leader', from);
  if (isStale(sync, reply.term)) return ignored(state, 'stale-term', from);
  if (exchanges === undefined || reply.attempt !== exchanges.awaited || reply.incarnation !== state.member.incarnation)
    return ignored(state, 'unasked', from);
  return reply.synchronized ? undefined : unsynchronized(config, state, from, reply, now);
}

/** Tells of the sample that a reply makes, and takes it into the reading under way. */
export function recordReply(config: Config, state: State, from: NodeId, reply: Reply, departed: RawTime, now: Reading): Step<Cristian> {
  const { exchanges } = state;
  if (exchanges === undefined) return unchanged(state);
  const sample: Sample = { sent: reply.origin, received: now.raw, server: reply.clock };
  const told = { kind: 'emit', event: { kind: 'cristian.sampled', of: from, server: reply.clock, roundTrip: roundTrip(sample) } } as const;
  const taken = take(config, disprove(state, sample), from, { ...exchanges, awaited: undefined }, sample, reply, departed, now);
  return { state: taken.state, effects: [told, ...disproof(state, taken.state, sample), ...taken.effects] };
}

/** Keeps the sample, if its round trip is short enough to be of use. */
function take(
  config: Config,
  state: State,
  from: NodeId,
  exchanges: Exchanges,
  sample: Sample,
  reply: Reply,
  departed: RawTime,
  now: Reading,
): Step<Cristian> {
  if (roundTrip(sample) > config.acceptWithin) return ignored({ ...state, exchanges }, 'slow', from);
  // Samples from before the server restarted, or corrected itself, were taken of another clock.
  const sameClock = !isNewer(state.sync, reply.term) && exchanges.newest?.updates === reply.updates;
  const samples = sameClock ? [...exchanges.samples, sample] : [sample];
  const taken = { ...led(config, state, from, reply.term, now), exchanges: { ...exchanges, samples, newest: reply } };
  const heard = config.discipline === 'offset' ? taken : alongLine.hear(config, taken, sample, reply, departed, now);
  return { state: heard, effects: statusChange(state.sync, heard.sync) };
}

/** An assumption that a sample proves false is given up, and with it whatever rests on it. */
function disprove(state: State, sample: Sample): State {
  return disproves(sample, state.leastDelay) ? { ...state, leastDelay: none, track: undefined } : state;
}

function disproof(before: State, after: State, sample: Sample): Step<Cristian>['effects'] {
  if (before.leastDelay === after.leastDelay) return [];
  return [{ kind: 'emit', event: { kind: 'cristian.disproved', leastDelay: before.leastDelay, roundTrip: roundTrip(sample) } }];
}

const ignored = (state: State, reason: Extract<Event, { kind: 'cristian.ignored' }>['reason'], from: NodeId): Step<Cristian> => ({
  state,
  effects: [{ kind: 'emit', event: { kind: 'cristian.ignored', reason, from } }],
});
