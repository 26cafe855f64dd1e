import { count, type MessageOf, senderTerm, withEpochField } from '../../../core/schema.ts';

const shapes = {
  'central-lease.request': {},
  'central-lease.grant': { count },
  'central-lease.renew': { count },
  'central-lease.release': {},
};
export type Message = MessageOf<typeof shapes>;
export const messages = { ...withEpochField(shapes), 'central-lease.grant': { count, epoch: senderTerm } };
