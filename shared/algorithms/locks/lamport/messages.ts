import { count, type MessageOf } from '../../../core/schema.ts';

export const messages = { 'lamport.request': { time: count }, 'lamport.ack': {}, 'lamport.release': {} };
export type Message = MessageOf<typeof messages>;
