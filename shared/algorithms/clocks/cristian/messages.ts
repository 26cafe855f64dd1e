/** The request and the reply of Cristian's algorithm. */
import {
  clockTime,
  count,
  duration,
  flag,
  incarnation,
  type MessageOf,
  offset,
  ratePpm,
  rawTime,
  senderIncarnation,
  slewLimit,
  term,
} from '../../../core/schema.ts';

export const messages = {
  /**
   * `incarnation` is the client's. A restarted client counts its attempts from one again, and must ignore replies to
   * its earlier incarnation.
   */
  'cristian.request': { attempt: count, incarnation: senderIncarnation },
  'cristian.reply': {
    /** Copied from the request. */
    attempt: count,
    incarnation,
    /** The client's raw clock when the request left, and the server's raw clock when it arrived. */
    origin: rawTime,
    arrived: rawTime,
    term,
    /** The server's target clock when it replied. */
    clock: clockTime,
    /**
     * `clock` minus the leader's disciplined clock. For the leader itself, this is the correction that it still has to
     * slew.
     */
    pending: offset,
    /** The server's error bound on the leader's clock. It is zero for the leader itself. */
    bound: duration,
    /** The server's target clock minus its raw clock: the sum of all its corrections. */
    corrected: offset,
    /** The server's frequency correction, which compensates for the drift of its raw clock. */
    frequency: ratePpm,
    /** The maximum rate at which the server may slew from now on, or 0 if its clock is never corrected. */
    limit: slewLimit,
    /**
     * The number of corrections that the server has made. Samples from before and after a correction cannot be
     * compared.
     */
    updates: count,
    /** Whether clients may synchronise to the server's clock yet. */
    synchronized: flag,
  },
};
type Message = MessageOf<typeof messages>;
export type Request = Extract<Message, { kind: 'cristian.request' }>;
export type Reply = Extract<Message, { kind: 'cristian.reply' }>;
