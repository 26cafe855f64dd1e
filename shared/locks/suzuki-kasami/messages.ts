/** What is said under Suzuki and Kasami's lock. */
import { z } from 'zod';
import { count, dated, id, type MessageOf, several } from '../../model/schema.ts';
import { tokenFields } from '../token/messages.ts';

const numbered = z.strictObject({ node: id, time: count });
export type Numbered = Readonly<z.infer<typeof numbered>>;
const said = {
  'suzuki-kasami.request': { time: count },
  'suzuki-kasami.token': { served: several(numbered), queue: several(id) },
};
export type Message = MessageOf<typeof said>;
export const messages = dated({ ...said, 'suzuki-kasami.token': { ...said['suzuki-kasami.token'], ...tokenFields } });
