/** The wire schemas of the messages for leader discovery and for switching algorithms. */
import { z } from 'zod';
import { branded, count, messageSchema, nullable, term } from '../../core/schema.ts';
import type { Duration } from '../../core/time.ts';
import { choices, isVariant, runnable, switchedPeriods, whichIsSafe } from '../node/switch-arguments.ts';
import { highestToken } from './mutex.ts';

/** The algorithms that a member runs. */
export const setup = {
  election: z.enum(runnable.election),
  mode: z.enum(choices.mode),
  clock: z.enum(runnable.clock),
  discipline: z.enum(choices.discipline),
  mutex: nullable(z.enum(runnable.mutex)),
  period: branded<Duration>(z.int().min(switchedPeriods.shortest).max(switchedPeriods.longest)).exactOptional(),
  sync: z.enum(['on', 'off']).exactOptional(),
};

export const nodeMessages = {
  'node.leader': messageSchema('node.leader', { term: nullable(term) }),
  'node.switch': messageSchema('node.switch', {
    number: count,
    since: z.strictObject({ election: count, clock: count, mutex: count }),
    term: nullable(term),
    ...setup,
    opens: z.boolean(),
  })
    .refine(({ election, mode }) => isVariant(election, mode), whichIsSafe)
    .refine(
      ({ number, since }) => Math.max(since.election, since.clock, since.mutex) <= number,
      'a number in `since` is higher than the number of the switch',
    ),
  'node.outrun': messageSchema('node.outrun', { generation: count, highest: highestToken }),
  'node.switched': messageSchema('node.switched', { number: count, term: nullable(term), open: z.boolean() }),
};
