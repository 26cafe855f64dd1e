/** The messages with which all token locks find and replace a lost token. They are not in the papers, and do not count towards the message cost. */
import { z } from 'zod';
import { count, id, type MessageOf, nullable, senderTerm, term } from '../../model/schema.ts';

/** The fields of every token: `hop` counts its transfers, and `count` the entries made with it. */
export const tokenFields = { hop: count, count };

export const upkeep = {
  /** The leader asks each node what it knows about the token. `number` identifies the search. */
  'mutex.locate': { term: senderTerm, number: count },
  /** A node's latest knowledge: the token was at node `at` at hop `hop`. `ended`: the session that carried it there has ended since. */
  'mutex.report': { number: count, epoch: nullable(term), hop: count, at: nullable(id), ended: z.boolean() },
  /** Announces the location of the newest epoch's token, or that it was sent to the receiver. Tokens of earlier epochs are void. */
  'mutex.renewed': { epoch: term, hop: count, at: id },
};
export type Upkeep = MessageOf<typeof upkeep>;
export type Report = Extract<Upkeep, { kind: 'mutex.report' }>;
