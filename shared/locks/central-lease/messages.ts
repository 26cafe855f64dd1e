/** What is said under the central lock with leases. */
import { count, dated, type MessageOf, ownTerm } from '../../model/schema.ts';

const said = { 'central-lease.request': {}, 'central-lease.grant': { count }, 'central-lease.renew': { count }, 'central-lease.release': {} };
export type Message = MessageOf<typeof said>;
export const messages = { ...dated(said), 'central-lease.grant': { count, epoch: ownTerm } };
