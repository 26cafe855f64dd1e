/** The messages of Raymond's lock. */
import { dated, type MessageOf } from '../../model/schema.ts';
import { tokenFields } from '../token/messages.ts';

const shapes = { 'raymond.request': {}, 'raymond.token': {} };
export type Message = MessageOf<typeof shapes>;
export const messages = dated({ ...shapes, 'raymond.token': tokenFields });
