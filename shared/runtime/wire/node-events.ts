/**
 * The schemas of the events of a node and its runtime: starts and stops, clock segments, and the outcome of each
 * message.
 */

import { z } from 'zod';
import { maxMembers } from '../../core/protocol.ts';
import { anyNodeId, count, id, integer, nullable, rate } from '../../core/schema.ts';
import { linkCommandNames } from '../faults/types.ts';
import { eventSchema, kindName, termText, text } from './event-schema.ts';
import { message } from './messages.ts';
import { setup } from './node.ts';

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

const fault = <F extends string, S extends z.core.$ZodLooseShape>(name: F, shape: S) =>
  eventSchema('clock.fault', { fault: z.literal(name), ...shape });

export const clockFaultEvent = z.discriminatedUnion('fault', [
  fault('step', { by: integer }),
  fault('drift', { rate }),
  fault('freeze', {}),
  fault('thaw', {}),
  fault('wander', { deviation: rate, seed: integer }),
  fault('strobe', { by: integer }),
  fault('sine', { amplitude: rate, period: count }),
  fault('flip', { bit: count }),
  fault('steady', {}),
]);

export const nodeEvents = {
  'node.started': { name: text, role: text },
  'node.stopped': { how: z.enum(['left', 'crashed']) },
  'node.ignored': { message: kindName, from: anyNodeId },
  'node.switched': { number: count, generation: count, ...setup },
  'node.opened': { number: count },
  'node.unswitched': { why: text },
  'node.lies': { by: integer, to: z.array(anyNodeId).max(maxMembers) },
  'clock.line': clockSegmentFields,
  'link.shaped': {
    verb: z.enum(linkCommandNames),
    to: z.array(anyNodeId).max(maxMembers),
    how: text,
    lasts: nullable(count),
  },
  'transaction.stamped': { timestamp: integer, bound: integer },
  'transaction.committed': { timestamp: integer, waited: integer },
  'message.sent': { to: anyNodeId, message },
  'message.received': { from: anyNodeId, message, delayUs: integer, sentLamport: count },
  'message.dropped': { to: anyNodeId, message, why: z.enum(['lost', 'cut', 'corrupted']) },
  'message.unanswered': { to: anyNodeId, message },
};
