/**
 * The messages of Maekawa's lock. `inside` is true if the sender is already in the critical section, and repeats its
 * request to a voter that has restarted.
 */
import { z } from 'zod';
import { count, type MessageOf } from '../../../core/schema.ts';

export const messages = {
  'maekawa.request': { time: count, inside: z.boolean() },
  'maekawa.grant': {},
  'maekawa.release': {},
  'maekawa.inquire': {},
  'maekawa.yield': {},
  'maekawa.failed': {},
};
export type Message = MessageOf<typeof messages>;
