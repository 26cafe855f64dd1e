import { count, id, incarnation, type MessageOf, term } from '../../../core/schema.ts';

export const messages = {
  'chang-roberts.election': { candidate: id, incarnation, number: count, hops: count },
  'chang-roberts.elected': { term, hops: count },
};
export type Message = MessageOf<typeof messages>;
