import { type MessageOf, withEpochField } from '../../../core/schema.ts';
import { tokenFields } from '../token/messages.ts';

const shapes = { 'raymond.request': {}, 'raymond.token': {} };
export type Message = MessageOf<typeof shapes>;
export const messages = withEpochField({ ...shapes, 'raymond.token': tokenFields });
