/** What is said beside Bully's words where a winner asks for votes. */
import { count, duration, type MessageOf, ownTerm, term } from '../../model/schema.ts';

export const messages = {
  'bully.propose': { term: ownTerm },
  'bully.accept': { term },
  /** `remaining`: for how long the voter's grant to another still runs. That is a sign of life: the proposer waits. */
  'bully.refuse': { term, highest: count, remaining: duration },
};
export type Vote = MessageOf<typeof messages>;
export type Refusal = Extract<Vote, { kind: 'bully.refuse' }>;
