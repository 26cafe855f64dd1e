/** What is said in the election of timed. The names are those of its protocol, where who leads is called master. */
import { count, type MessageOf, ownTerm } from '../../model/schema.ts';

/** `number`: of the candidature that is answered. `highest`: of a term that the answerer was told of, for a candidate who has missed some. */
const answer = { number: count, highest: count };

export const messages = {
  'timed.election': { number: count },
  'timed.accept': answer,
  'timed.refuse': answer,
  /** The receiver follows the sender, whether it was a candidate or led itself. */
  'timed.quit': { term: ownTerm },
  'timed.masterup': { term: ownTerm },
  /** To one's own leader: there is another. */
  'timed.conflict': {},
  'timed.resolve': {},
  'timed.masterack': { term: ownTerm },
};
export type Message = MessageOf<typeof messages>;
