/**
 * The schemas of the events of a node and its runtime: starts and stops, clock segments, and the outcome of each
 * message.
 */
import { z } from 'zod';
import { maxMembers } from '../../core/protocol.ts';
import { anyNodeId, count, id, integer, nullable, rate } from '../../core/schema.ts';
import { linkCommandNames } from '../faults/types.ts';
import { choices, runnable } from '../node/switch-arguments.ts';
import { eventSchema, kindName, termText, text } from './event-schema.ts';
import { message } from './messages.ts';

/** The fields of a clock segment are the clock's error and rate, and the error bound that the node reports. */
export const clockSegmentFields = {
  errorUs: integer,
  ratePpm: rate,
  driftPpm: rate,
  frequencyPpm: rate,
  pendingUs: integer,
  slewing: z.boolean(),
  offsetUs: nullable(integer),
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
  election: z.enum(runnable.election),
  mode: z.enum(choices.mode),
  clock: z.enum(runnable.clock),
  discipline: z.enum(choices.discipline),
  mutex: nullable(z.enum(runnable.mutex)),
};
const fault = <F extends string, S extends z.core.$ZodLooseShape>(name: F, shape: S) =>
  eventSchema('clock.fault', { fault: z.literal(name), ...shape });

export const nodeEvents = {
  'node.started': eventSchema('node.started', { name: text, role: text }),
  'node.stopped': eventSchema('node.stopped', { how: z.enum(['left', 'crashed']) }),
  'node.ignored': eventSchema('node.ignored', { message: kindName, from: anyNodeId }),
  'node.switched': eventSchema('node.switched', { number: count, generation: count, ...setup }),
  'node.opened': eventSchema('node.opened', { number: count }),
  'node.unswitched': eventSchema('node.unswitched', { why: text }),
  'node.lies': eventSchema('node.lies', { by: integer, to: z.array(anyNodeId).max(maxMembers) }),
  'clock.line': eventSchema('clock.line', clockSegmentFields),
  'clock.fault': z.discriminatedUnion('fault', [
    fault('step', { by: integer }),
    fault('drift', { rate }),
    fault('freeze', {}),
    fault('thaw', {}),
    fault('wander', { deviation: rate, seed: integer }),
    fault('strobe', { by: integer }),
    fault('sine', { amplitude: rate, period: count }),
    fault('flip', { bit: count }),
    fault('steady', {}),
  ]),
  'link.shaped': eventSchema('link.shaped', {
    verb: z.enum(linkCommandNames),
    to: z.array(anyNodeId).max(maxMembers),
    how: text,
    lasts: nullable(count),
  }),
  'transaction.stamped': eventSchema('transaction.stamped', { timestamp: integer, bound: integer }),
  'transaction.committed': eventSchema('transaction.committed', { timestamp: integer, waited: integer }),
  'message.sent': eventSchema('message.sent', { to: anyNodeId, message }),
  'message.received': eventSchema('message.received', {
    from: anyNodeId,
    message,
    delayUs: integer,
    sentLamport: count,
  }),
  'message.dropped': eventSchema('message.dropped', {
    to: anyNodeId,
    message,
    why: z.enum(['lost', 'cut', 'corrupted']),
  }),
  'message.unanswered': eventSchema('message.unanswered', { to: anyNodeId, message }),
};
