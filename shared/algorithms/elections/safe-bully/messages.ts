/** The voting messages that safe Bully (Bully with majority votes) adds to those of plain Bully. */
import { count, duration, type MessageOf, senderTerm, term } from '../../../core/schema.ts';

export const messages = {
  'bully.propose': { term: senderTerm },
  'bully.accept': { term },
  /** `remaining` is how much longer the voter's vote for another node is valid. The candidate waits that long. */
  'bully.refuse': { term, highest: count, remaining: duration },
};
export type Vote = MessageOf<typeof messages>;
export type Refusal = Extract<Vote, { kind: 'bully.refuse' }>;
