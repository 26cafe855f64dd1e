/**
 * Schemas of the header and the messages of a session, a reliable and ordered channel between two nodes. Session
 * messages do not count towards a protocol's message cost.
 */
import { z } from 'zod';
import { count, type Shapes, senderIncarnation } from '../../core/schema.ts';

export const header = z.strictObject({
  start: senderIncarnation,
  to: count,
  session: count,
  knew: z.boolean(),
  seq: count,
  heard: count,
});
const handshake = { link: header, of: z.string().max(32) };

/** `payload` is the schema of any message that may be retransmitted. */
export const sessionMessages = <M extends z.ZodType>(payload: M) =>
  ({
    'session.hello': handshake,
    'session.ack': handshake,
    'session.resent': { link: header, message: payload },
  }) satisfies Shapes;
