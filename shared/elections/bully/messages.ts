/** What is said in Bully, and how long is waited for it. */
import { count, type MessageOf, ownTerm } from '../../model/schema.ts';
import type { Duration } from '../../time.ts';

export const messages = {
  'bully.election': { number: count },
  /** `highest`: the highest number of a term that the answerer was told of, for a caller who has missed some. */
  'bully.ok': { number: count, highest: count },
  'bully.coordinator': { term: ownTerm },
};
export type Message = MessageOf<typeof messages>;

export interface TimeOuts {
  /** Longer than a message there and back. */
  readonly answerWithin: Duration;
  /** Longer than that, and another message there and back. */
  readonly coordinatorWithin: Duration;
  /** Whether a failure detector looks after everybody; otherwise the time-out alone says who is gone. */
  readonly detects: boolean;
}
