/**
 * Decides which replies become samples of a reading. A reading is one measurement of the leader's clock from several
 * requests.
 */
import { type NodeId, type Reading, type Step, unchanged } from '../../../../core/protocol.ts';
import { none, type RawTime } from '../../../../core/time.ts';
import { isNewer, isStale, statusChange } from '../../sync-state.ts';
import { roundTrip, type Sample } from '../estimators.ts';
import type { Reply } from '../messages.ts';
import type { ConfigWithMethod } from '../method.ts';
import type { Cristian, Event, State } from '../types.ts';
import { applyTerm, handleUnsynchronisedReply } from './leader-change.ts';
import { disprovesMinDelay } from './reading.ts';

/**
 * Handles a reply that is unexpected or gives no information about the leader's clock. Returns `undefined` if the reply
 * is usable.
 */
export function rejectReply(
  config: ConfigWithMethod,
  state: State,
  from: NodeId,
  reply: Reply,
  now: Reading,
): Step<Cristian> | undefined {
  const { sync, exchanges } = state;
  // A former leader replies with its successor's time and term, so the reply does not describe its own clock.
  if (from !== sync.leader || from !== reply.term.node) return ignoreMessage(state, 'not-leader', from);
  if (isStale(sync, reply.term)) return ignoreMessage(state, 'stale-term', from);
  if (exchanges === undefined || reply.attempt !== exchanges.awaited || reply.incarnation !== state.member.incarnation)
    return ignoreMessage(state, 'unasked', from);
  return reply.synchronized ? undefined : handleUnsynchronisedReply(config, state, from, reply, now);
}

/** Emits the sample, and ends the wait for its reply. */
export function noteSample(state: State, from: NodeId, sample: Sample): Step<Cristian> {
  const next = checkMinDelay(
    { ...state, exchanges: state.exchanges && { ...state.exchanges, awaited: undefined } },
    sample,
  );
  const event = { kind: 'cristian.sampled', of: from, server: sample.server, roundTrip: roundTrip(sample) } as const;
  return { state: next, effects: [{ kind: 'emit', event }, ...minDelayEvents(state, next, sample)] };
}

/** Adds the sample to the current reading. */
export function addSample(
  config: ConfigWithMethod,
  state: State,
  from: NodeId,
  sample: Sample,
  reply: Reply,
  departed: RawTime,
  now: Reading,
): Step<Cristian> {
  const { exchanges } = state;
  if (exchanges === undefined) return unchanged(state);
  // Samples from before the server restarted or corrected its clock are not comparable with this one.
  const sameClock = !isNewer(state.sync, reply.term) && exchanges.newest?.updates === reply.updates;
  const samples = sameClock ? [...exchanges.samples, sample] : [sample];
  const updated = {
    ...applyTerm(config, state, from, reply.term, now),
    exchanges: { ...exchanges, samples, newest: reply },
  };
  const next = config.method.recordExchange(updated, sample, reply, departed, now);
  return { state: next, effects: statusChange(state.sync, next.sync) };
}

/**
 * Drops the assumed minimum delay if the sample disproves it, together with the earlier measurements (`track`), which
 * relied on that delay.
 */
function checkMinDelay(state: State, sample: Sample): State {
  return disprovesMinDelay(sample, state.leastDelay) ? { ...state, leastDelay: none, track: undefined } : state;
}

function minDelayEvents(before: State, after: State, sample: Sample): Step<Cristian>['effects'] {
  if (before.leastDelay === after.leastDelay) return [];
  return [
    {
      kind: 'emit',
      event: { kind: 'cristian.disproved', leastDelay: before.leastDelay, roundTrip: roundTrip(sample) },
    },
  ];
}

export const ignoreMessage = (
  state: State,
  reason: Extract<Event, { kind: 'cristian.ignored' }>['reason'],
  from: NodeId,
): Step<Cristian> => ({
  state,
  effects: [{ kind: 'emit', event: { kind: 'cristian.ignored', reason, from } }],
});
