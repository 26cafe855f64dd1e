/** The messages of the central lock. */
import { z } from 'zod';
import { dated, type MessageOf, ownTerm } from '../../model/schema.ts';

const shapes = { 'central.request': { inside: z.boolean() }, 'central.grant': {}, 'central.release': {} };
export type Message = MessageOf<typeof shapes>;
export const messages = { ...dated(shapes), 'central.grant': { epoch: ownTerm } };
