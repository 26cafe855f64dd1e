/** What is said under the central lock. */
import { z } from 'zod';
import { dated, type MessageOf, ownTerm } from '../../model/schema.ts';

const said = { 'central.request': { inside: z.boolean() }, 'central.grant': {}, 'central.release': {} };
export type Message = MessageOf<typeof said>;
export const messages = { ...dated(said), 'central.grant': { epoch: ownTerm } };
