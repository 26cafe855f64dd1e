/** The messages of the central lock with leases. */
import { count, dated, type MessageOf, ownTerm } from '../../model/schema.ts';

const shapes = { 'central-lease.request': {}, 'central-lease.grant': { count }, 'central-lease.renew': { count }, 'central-lease.release': {} };
export type Message = MessageOf<typeof shapes>;
export const messages = { ...dated(shapes), 'central-lease.grant': { count, epoch: ownTerm } };
