import { z } from 'zod';
import { count, id, type MessageOf, memberList, withEpochField } from '../../../core/schema.ts';
import { tokenFields } from '../token/messages.ts';

const requestNumber = z.strictObject({ node: id, time: count });
export type RequestNumber = Readonly<z.infer<typeof requestNumber>>;
const shapes = {
  'suzuki-kasami.request': { time: count },
  'suzuki-kasami.token': { served: memberList(requestNumber), queue: memberList(id) },
};
export type Message = MessageOf<typeof shapes>;
export const messages = withEpochField({
  ...shapes,
  'suzuki-kasami.token': { ...shapes['suzuki-kasami.token'], ...tokenFields },
});
