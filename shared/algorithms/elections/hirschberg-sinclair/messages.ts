/** The messages of the Hirschberg-Sinclair election. `way` is the direction around the ring. */
import { count, id, incarnation, type MessageOf, term, way } from '../../../core/schema.ts';

const candidacy = { candidate: id, incarnation, number: count, phase: count, way, hops: count };

export const messages = {
  /** `left` is the number of nodes that the probe has yet to reach. */
  'hirschberg-sinclair.probe': { ...candidacy, left: count },
  'hirschberg-sinclair.reply': candidacy,
  'hirschberg-sinclair.elected': { term, way, hops: count },
};
export type Message = MessageOf<typeof messages>;
export type Probe = Extract<Message, { kind: 'hirschberg-sinclair.probe' }>;
