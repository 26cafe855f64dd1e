/** The schemas of heartbeats and their acknowledgements. */
import { id, type MessageOf, mono, nullable, senderIncarnation, term } from '../model/schema.ts';

export const heartbeatShapes = {
  /**
   * `leader` is the node that the sender follows, possibly itself, and `term` is the newest term that it has accepted. `sent` is the send time on the
   * sender's monotonic clock; other nodes may only echo it.
   */
  'heartbeat.beat': { incarnation: senderIncarnation, leader: nullable(id), term: nullable(term), sent: mono },
  /** A voter renews its grant to the leader. `sent` echoes the leader's heartbeat. */
  'heartbeat.ack': { term, sent: mono },
};
type Message = MessageOf<typeof heartbeatShapes>;
export type Heartbeat = Extract<Message, { kind: 'heartbeat.beat' }>;
export type HeartbeatAck = Extract<Message, { kind: 'heartbeat.ack' }>;
