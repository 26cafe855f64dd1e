/** The messages of the ring election in which ELECTION collects a list of the live nodes. */
import { count, id, incarnation, type MessageOf, memberList, term } from '../../../core/schema.ts';

/** `attempt` counts the elections that this incarnation of the initiator has started. */
const lap = { initiator: id, attempt: count, list: memberList(id), hops: count };

export const messages = {
  /**
   * `incarnations` belong to the nodes in `list`, in the same order. They are needed because a term includes its
   * leader's incarnation.
   */
  'ring.election': { ...lap, number: count, incarnations: memberList(incarnation) },
  /** `incarnation` is the initiator's. It is needed because `attempt` starts again in each incarnation. */
  'ring.coordinator': { ...lap, incarnation, term },
};
export type Message = MessageOf<typeof messages>;
export type RingElectionMessage = Extract<Message, { kind: 'ring.election' }>;
