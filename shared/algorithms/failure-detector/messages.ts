/** The schemas of heartbeats and their acknowledgements. */
import { count, id, type MessageOf, memberList, mono, nullable, senderIncarnation, term } from '../../core/schema.ts';

export const heartbeatShapes = {
  /**
   * `leader` is the node that the sender follows, possibly itself, and `term` is the newest term that it has accepted.
   * `sent` is the send time on the sender's monotonic clock; other nodes cannot compare it with their own clocks, and
   * may only send it back. Until a restarted sender has accepted a term, `highest` is the number of its persisted term.
   * `suspects` is absent if the sender suspects no member.
   */
  'heartbeat.beat': {
    incarnation: senderIncarnation,
    leader: nullable(id),
    term: nullable(term),
    sent: mono,
    highest: count.optional(),
    suspects: memberList(id).optional(),
  },
  /**
   * In safe mode (Bully with majority votes), a voter renews its vote for the leader. `sent` is copied from the
   * leader's heartbeat.
   */
  'heartbeat.ack': { term, sent: mono },
};
type Message = MessageOf<typeof heartbeatShapes>;
export type Heartbeat = Extract<Message, { kind: 'heartbeat.beat' }>;
export type HeartbeatAck = Extract<Message, { kind: 'heartbeat.ack' }>;
