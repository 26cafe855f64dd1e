/** Decides which replies count in a survey (one query of all servers), and converts each reply to an interval. */
import type { Effect, NodeId, Reading, Step } from '../../../core/protocol.ts';
import { type Duration, maxDriftOver, minus, ppm, sum } from '../../../core/time.ts';
import { type Estimate, estimateSingle, roundTrip, type Sample } from '../cristian/estimators.ts';
import type { Reply } from '../cristian/messages.ts';
import { isNewer, isStale, maxRelativeDrift, statusChange, targetOf, withLeader } from '../sync-state.ts';
import type { Answer, Config, Event, Marzullo, State } from './types.ts';

export function recordReply(config: Config, state: State, from: NodeId, reply: Reply, now: Reading): Step<Marzullo> {
  const { survey, sync } = state;
  const isExpected = reply.attempt === state.attempt && reply.incarnation === state.member.incarnation;
  if (survey === undefined || !isExpected) return ignoreMessage(state, 'unasked', from);
  if (isStale(sync, reply.term)) return ignoreMessage(state, 'stale-term', from);
  if (!reply.synchronized) return ignoreMessage(state, 'not-synchronized', from);
  const isNewTerm = isNewer(sync, reply.term);
  const nextSync = isNewTerm ? withLeader(sync, reply.term.node, reply.term, state.member.self) : sync;
  // Replies from an older term describe a different clock.
  const before = isNewTerm ? new Map<NodeId, Answer>() : survey.answers;
  const sample: Sample = { sent: reply.origin, received: now.raw, server: reply.clock };
  const estimate = estimateSingle(sample, { rho: config.rho, leastDelay: 0 as Duration });
  const answers = new Map(before).set(from, intervalOf(config, from, sample, estimate, reply));
  const updated: State = { ...state, sync: nextSync, survey: { ...survey, answers } };
  return { state: updated, effects: [sampledEvent(from, sample, estimate, now), ...statusChange(sync, nextSync)] };
}

/** The interval that contains the leader's corrected clock minus our raw clock, according to one server's reply. */
function intervalOf(
  config: Config,
  of: NodeId,
  sample: Sample,
  { correction: target, error }: Estimate,
  { pending, bound, limit }: Reply,
): Answer {
  const middle = minus(target, pending);
  const slewed = maxDriftOver((sample.received - sample.sent) as Duration, limit);
  const radius = sum(error, bound, slewed);
  return {
    interval: { of, low: minus(middle, radius), high: sum(middle, radius) },
    growth: ppm(maxRelativeDrift(config.rho) + limit),
  };
}

/**
 * The event reports the server's own clock, not its estimate of the leader's, so that a lying or faulty server is
 * visible.
 */
const sampledEvent = (
  of: NodeId,
  sample: Sample,
  { correction: estimate, error }: Estimate,
  now: Reading,
): Effect<Marzullo> => ({
  kind: 'emit',
  event: {
    kind: 'marzullo.sampled',
    of,
    offset: minus(estimate, (targetOf(now) - now.raw) as Duration),
    error,
    roundTrip: roundTrip(sample),
  },
});

const ignoreMessage = (
  state: State,
  reason: Extract<Event, { kind: 'marzullo.ignored' }>['reason'],
  from: NodeId,
): Step<Marzullo> => ({
  state,
  effects: [{ kind: 'emit', event: { kind: 'marzullo.ignored', reason, from } }],
});
