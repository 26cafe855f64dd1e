import { type MessageOf, withEpochField } from '../../../core/schema.ts';
import { tokenFields } from '../token/messages.ts';

const shapes = { 'token-ring.token': {} };
export type Message = MessageOf<typeof shapes>;
export const messages = withEpochField({ 'token-ring.token': tokenFields });
