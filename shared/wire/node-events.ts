/** The schemas of the events of a node and its runtime: starts and stops, clock segments, and the outcome of each message. */
import { z } from 'zod';
import { linkVerbs } from '../faults/deeds.ts';
import { anyone, count, id, nullable, rate, whole } from '../model/schema.ts';
import { choices } from '../node/switching.ts';
import { mostMembers } from '../protocol.ts';
import { eventSchema, kindName, termText, text } from './event-schema.ts';
import { message } from './messages.ts';

/** A clock segment: the clock's error and rate, and the error bound that its node reports. */
export const clockLine = {
  errorUs: whole,
  ratePpm: rate,
  driftPpm: rate,
  frequencyPpm: rate,
  pendingUs: whole,
  slewing: z.boolean(),
  offsetUs: nullable(whole),
  offsetPpm: rate,
  boundUs: nullable(count),
  boundPpm: rate,
  steadyUs: count.optional(),
  steadyPpm: rate.optional(),
  status: z.enum(['unknown', 'synchronized', 'free-running', 'disrupted']),
  leader: nullable(id),
  term: nullable(termText),
};

/** The algorithms that a member runs. */
export const setup = {
  election: z.enum(choices.election),
  mode: z.enum(choices.mode),
  clock: z.enum(choices.clock),
  discipline: z.enum(choices.discipline),
  mutex: nullable(z.enum(choices.mutex)),
};
const fault = <F extends string, S extends z.core.$ZodLooseShape>(name: F, shape: S) =>
  eventSchema('clock.fault', { fault: z.literal(name), ...shape });

export const nodeEvents = {
  'node.started': eventSchema('node.started', { name: text, role: text }),
  'node.stopped': eventSchema('node.stopped', { how: z.enum(['left', 'crashed']) }),
  'node.ignored': eventSchema('node.ignored', { message: kindName, from: anyone }),
  'node.switched': eventSchema('node.switched', { number: count, generation: count, ...setup }),
  'node.opened': eventSchema('node.opened', { number: count }),
  'node.unswitched': eventSchema('node.unswitched', { why: text }),
  'node.lies': eventSchema('node.lies', { by: whole, to: z.array(anyone).max(mostMembers) }),
  'clock.line': eventSchema('clock.line', clockLine),
  'clock.fault': z.discriminatedUnion('fault', [
    fault('step', { by: whole }),
    fault('drift', { rate }),
    fault('freeze', {}),
    fault('thaw', {}),
    fault('wander', { deviation: rate, seed: whole }),
    fault('strobe', { by: whole }),
    fault('sine', { amplitude: rate, period: count }),
    fault('flip', { bit: count }),
    fault('steady', {}),
  ]),
  'link.shaped': eventSchema('link.shaped', { verb: z.enum(linkVerbs), to: z.array(anyone).max(mostMembers), how: text, lasts: nullable(count) }),
  'transaction.stamped': eventSchema('transaction.stamped', { timestamp: whole, bound: whole }),
  'transaction.committed': eventSchema('transaction.committed', { timestamp: whole, waited: whole }),
  'message.sent': eventSchema('message.sent', { to: anyone, message }),
  'message.received': eventSchema('message.received', { from: anyone, message, delayUs: whole, sentLamport: count }),
  'message.dropped': eventSchema('message.dropped', { to: anyone, message, why: z.enum(['lost', 'cut', 'corrupted']) }),
  'message.unanswered': eventSchema('message.unanswered', { to: anyone, message }),
};
