/**
 * The messages of the election of the BSD time daemon, `timed`. The names come from its protocol, which calls the
 * leader "master".
 */
import { count, type MessageOf, senderTerm } from '../../../core/schema.ts';

/**
 * `number` identifies the candidacy. `highest` is the highest term number that the sender knows. A candidate that has
 * missed some terms learns the number from this field.
 */
const answer = { number: count, highest: count };

export const messages = {
  'timed.election': { number: count },
  'timed.accept': answer,
  'timed.refuse': answer,
  /** Makes a candidate or a rival leader follow the sender. */
  'timed.quit': { term: senderTerm },
  'timed.masterup': { term: senderTerm },
  /** Reports a second leader to the sender's own leader. */
  'timed.conflict': {},
  'timed.resolve': {},
  'timed.masterack': { term: senderTerm },
};
export type Message = MessageOf<typeof messages>;
