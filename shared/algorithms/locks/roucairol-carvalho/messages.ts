import { count, type MessageOf } from '../../../core/schema.ts';

export const messages = { 'roucairol-carvalho.request': { time: count }, 'roucairol-carvalho.reply': {} };
export type Message = MessageOf<typeof messages>;
