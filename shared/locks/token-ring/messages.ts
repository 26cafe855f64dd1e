/** The messages of the token ring. */
import { dated, type MessageOf } from '../../model/schema.ts';
import { tokenFields } from '../token/messages.ts';

const shapes = { 'token-ring.token': {} };
export type Message = MessageOf<typeof shapes>;
export const messages = dated({ 'token-ring.token': tokenFields });
