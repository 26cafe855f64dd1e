/** What is said of a token, whichever lock it belongs to: beside the papers, and counted apart from what an entry costs. */
import { z } from 'zod';
import { count, id, type MessageOf, nullable, ownTerm, term } from '../../model/schema.ts';

/** What a token bears: how often it was handed over, and how often a process went in with it. */
export const tokenFields = { hop: count, count };

export const upkeep = {
  /** The leader asks everyone what they know of the token. */
  'mutex.locate': { term: ownTerm, number: count },
  /** The newest that a process knows: at which hop the token was at whom, and whether the session in which it went there has ended since. */
  'mutex.report': { number: count, epoch: nullable(term), hop: count, at: nullable(id), ended: z.boolean() },
  /** Where the token of the newest epoch is, or that it was handed to the receiver. Those of earlier epochs are void. */
  'mutex.renewed': { epoch: term, hop: count, at: id },
};
export type Upkeep = MessageOf<typeof upkeep>;
export type Report = Extract<Upkeep, { kind: 'mutex.report' }>;
