/** The messages and timeouts of the Bully algorithm. */
import { count, type MessageOf, senderTerm } from '../../../core/schema.ts';
import type { Duration } from '../../../core/time.ts';

export const messages = {
  'bully.election': { number: count },
  /**
   * `highest` is the highest term number that the sender knows. An initiator that has missed some terms learns the
   * number from this field.
   */
  'bully.ok': { number: count, highest: count },
  'bully.coordinator': { term: senderTerm },
};
export type Message = MessageOf<typeof messages>;

export interface BullyTimeouts {
  /** T_ok: how long a node waits for an OK. Must be longer than a round trip. */
  readonly answerWithin: Duration;
  /** T_coord: how long a node waits for COORDINATOR. Must be longer than T_ok plus a round trip. */
  readonly coordinatorWithin: Duration;
  /** Whether a failure detector monitors all nodes. If not, the timeout alone decides that a node is down. */
  readonly hasDetector: boolean;
}
