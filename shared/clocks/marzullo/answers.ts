/** Which replies count in a survey, and the interval that each of them stands for. */
import type { Effect, NodeId, Reading, Step } from '../../protocol.ts';
import { atMost, type Duration, minus, ppm, sum } from '../../time.ts';
import { type Estimate, roundTrip, type Sample, single } from '../cristian/estimators.ts';
import type { Reply } from '../cristian/messages.ts';
import { apart, isNewer, isStale, ledBy, statusChange, targetOf } from '../sync-state.ts';
import type { Answer, Config, Event, Marzullo, State } from './vocabulary.ts';

export function recordReply(config: Config, state: State, from: NodeId, reply: Reply, now: Reading): Step<Marzullo> {
  const { survey, sync } = state;
  const asked = reply.attempt === state.attempt && reply.incarnation === state.member.incarnation;
  if (survey === undefined || !asked) return ignored(state, 'unasked', from);
  if (isStale(sync, reply.term)) return ignored(state, 'stale-term', from);
  if (!reply.synchronized) return ignored(state, 'not-synchronized', from);
  const anew = isNewer(sync, reply.term);
  const followed = anew ? ledBy(sync, reply.term.node, reply.term, state.member.self) : sync;
  // Answers about the clock of an older term are about another clock.
  const before = anew ? new Map<NodeId, Answer>() : survey.answers;
  const sample: Sample = { sent: reply.origin, received: now.raw, server: reply.clock };
  const read = single(sample, { rho: config.rho, leastDelay: 0 as Duration });
  const answers = new Map(before).set(from, intervalOf(config, from, sample, read, reply));
  const taken: State = { ...state, sync: followed, survey: { ...survey, answers } };
  return { state: taken, effects: [sampledEvent(from, sample, read, now), ...statusChange(sync, followed)] };
}

/** Where the leader's disciplined clock is against our raw clock, by one server's answer. */
function intervalOf(config: Config, of: NodeId, sample: Sample, { correction: target, error }: Estimate, { pending, bound, limit }: Reply): Answer {
  const middle = minus(target, pending);
  const travelled = atMost((sample.received - sample.sent) as Duration, limit);
  const reach = sum(error, bound, travelled);
  return { interval: { of, low: minus(middle, reach), high: sum(middle, reach) }, growth: ppm(apart(config.rho) + limit) };
}

/** What was read of the server's own clock, of which a liar or a broken one shows by itself. What it says of the leader's is another matter. */
const sampledEvent = (of: NodeId, sample: Sample, { correction: read, error }: Estimate, now: Reading): Effect<Marzullo> => ({
  kind: 'emit',
  event: { kind: 'marzullo.sampled', of, offset: minus(read, (targetOf(now) - now.raw) as Duration), error, roundTrip: roundTrip(sample) },
});

const ignored = (state: State, reason: Extract<Event, { kind: 'marzullo.ignored' }>['reason'], from: NodeId): Step<Marzullo> => ({
  state,
  effects: [{ kind: 'emit', event: { kind: 'marzullo.ignored', reason, from } }],
});
