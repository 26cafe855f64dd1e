/**
 * The messages with which all token locks find and replace a lost token. They are not in the papers, and do not count
 * towards the message cost.
 *
 * An epoch is the lifetime of one token. A session is a reliable channel between two incarnations.
 */
import { z } from 'zod';
import { count, id, type MessageOf, nullable, senderTerm, term } from '../../../core/schema.ts';

/**
 * The fields of every token: `hop` counts how often it was passed on, and `count` how often a node entered the critical
 * section with it.
 */
export const tokenFields = { hop: count, count };

export const upkeep = {
  /** The leader asks each node what it knows about the token. `number` identifies the search. */
  'mutex.locate': { term: senderTerm, number: count },
  /**
   * A node's latest knowledge: transfer number `hop` took the token to node `at`. `ended`: the session used for that
   * transfer has ended since. If `number` is 0, the node asks for a search.
   */
  'mutex.report': { number: count, epoch: nullable(term), hop: count, at: nullable(id), ended: z.boolean() },
  /**
   * Announces that the token of the newest epoch is at node `at`. If `at` is the receiver, the token was sent to it.
   * Tokens of earlier epochs are invalid.
   */
  'mutex.renewed': { epoch: term, hop: count, at: id },
};
export type Upkeep = MessageOf<typeof upkeep>;
export type Report = Extract<Upkeep, { kind: 'mutex.report' }>;
