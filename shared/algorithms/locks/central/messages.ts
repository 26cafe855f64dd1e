/**
 * The messages of the central lock. `inside` is true if the sender is already in the critical section, with a grant
 * from an earlier coordinator.
 */
import { z } from 'zod';
import { type MessageOf, senderTerm, withEpochField } from '../../../core/schema.ts';

const shapes = { 'central.request': { inside: z.boolean() }, 'central.grant': {}, 'central.release': {} };
export type Message = MessageOf<typeof shapes>;
export const messages = { ...withEpochField(shapes), 'central.grant': { epoch: senderTerm } };
