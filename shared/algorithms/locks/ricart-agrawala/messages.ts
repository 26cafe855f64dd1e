import { count, type MessageOf } from '../../../core/schema.ts';

export const messages = { 'ricart-agrawala.request': { time: count }, 'ricart-agrawala.reply': {} };
export type Message = MessageOf<typeof messages>;
