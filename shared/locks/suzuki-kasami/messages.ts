/** The messages of Suzuki and Kasami's lock. */
import { z } from 'zod';
import { count, dated, id, type MessageOf, several } from '../../model/schema.ts';
import { tokenFields } from '../token/messages.ts';

const requestNumber = z.strictObject({ node: id, time: count });
export type Numbered = Readonly<z.infer<typeof requestNumber>>;
const shapes = {
  'suzuki-kasami.request': { time: count },
  'suzuki-kasami.token': { served: several(requestNumber), queue: several(id) },
};
export type Message = MessageOf<typeof shapes>;
export const messages = dated({ ...shapes, 'suzuki-kasami.token': { ...shapes['suzuki-kasami.token'], ...tokenFields } });
