/** The messages of Maekawa's lock. */
import { z } from 'zod';
import { count, type MessageOf } from '../../model/schema.ts';

export const messages = {
  'maekawa.request': { time: count, inside: z.boolean() },
  'maekawa.grant': {},
  'maekawa.release': {},
  'maekawa.inquire': {},
  'maekawa.yield': {},
  'maekawa.failed': {},
};
export type Message = MessageOf<typeof messages>;
