/**
 * The messages between the coordinator and its peers in Berkeley's algorithm.
 *
 * An oscillator (a raw clock) is steady if its rate changes only slowly.
 */
import { z } from 'zod';
import {
  clockTime,
  count,
  duration,
  incarnation,
  type MessageOf,
  nullable,
  offset,
  ratePpm,
  rawTime,
  record,
  senderIncarnation,
  senderTerm,
  slewLimit,
  term,
} from '../../../core/schema.ts';

export const messages = {
  'berkeley.poll': { term: senderTerm, round: count, probe: count },
  /**
   * `term` and `round` are copied from the poll; the term is needed because a restarted coordinator counts rounds from
   * one again. `clock` is the peer's target clock. `inStep` is the round of its last correction, or `null` if it has had
   * none.
   */
  'berkeley.report': {
    term,
    round: count,
    probe: count,
    /** The peer's incarnation. A restart loses all corrections, so readings of an earlier incarnation are invalid. */
    incarnation: senderIncarnation,
    /** The coordinator's raw clock when the poll left, and the peer's raw clock when it arrived. */
    origin: rawTime,
    arrived: rawTime,
    clock: clockTime,
    /** The peer's target clock minus its raw clock, and its frequency correction. */
    corrected: offset,
    frequency: ratePpm,
    inStep: nullable(record({ term, round: count })),
    /** Sent only if `inStep` and `corrected` would suggest another status: see `safeguards/eligibility.ts`. */
    status: z.enum(['corrected', 'uncorrected', 'refusing']).optional(),
  },
  'berkeley.adjust': {
    term: senderTerm,
    round: count,
    /** The incarnation of the peer that was read. */
    incarnation,
    /** An amount stays correct in transit, and an absolute time would not. */
    by: offset,
    /** The peer's new frequency correction. */
    frequency: ratePpm,
    /** The maximum error of the coordinator's reading of this peer, at `asOf` on the peer's raw clock. */
    error: duration,
    asOf: rawTime,
    /**
     * The error bound that assumes steady oscillators, and its growth rate, or `null` if they are unknown. It is
     * narrower than `error`.
     */
    steady: nullable(record({ error: duration, growth: slewLimit })),
    /**
     * The coordinator's clock after its own correction. `corrected` is its target clock minus its raw clock. `pending`
     * is the part of the correction that it has not applied yet. `limit` is the maximum rate at which its clock
     * diverges from the peer's, in addition to the drift of the raw clocks.
     */
    corrected: offset,
    pending: offset,
    limit: slewLimit,
  },
};
export type Message = MessageOf<typeof messages>;
export type Poll = Extract<Message, { kind: 'berkeley.poll' }>;
export type Report = Extract<Message, { kind: 'berkeley.report' }>;
export type Adjust = Extract<Message, { kind: 'berkeley.adjust' }>;
/** The coordinator's clock after its own correction. */
export type CoordinatorClock = Pick<Adjust, 'corrected' | 'pending' | 'limit'>;
