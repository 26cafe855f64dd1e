/** The schemas of the events of clocks and clock synchronisation. */
import { z } from 'zod';
import { averages } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import { maxMembers } from '../../core/protocol.ts';
import { anyNodeId, count, id, integer, nullable, rate } from '../../core/schema.ts';
import { text } from './event-schema.ts';

/** The maximum number of exchanges that a node keeps between two `clock.fitted` events. */
const maxExchanges = 256;
const how = z.enum(['step', 'slew']);
const ids = z.array(id).max(maxMembers);
const status = z.enum(['unknown', 'synchronized', 'free-running', 'disrupted']);
const reading = { of: id, offset: integer, error: integer, roundTrip: integer };

export const clockEvents = {
  'clock.status': { status, why: text },
  'clock.fitted': {
    of: id,
    at: integer,
    ahead: integer,
    rate,
    margin: integer,
    exchanges: count,
    heard: z.array(z.strictObject({ at: integer, high: integer, low: integer })).max(maxExchanges),
  },
  'cristian.sampled': { of: id, server: integer, roundTrip: integer },
  'cristian.read': { of: id, by: integer, how, error: integer, roundTrip: integer, samples: count, attempts: count },
  'cristian.failed': { reason: z.enum(['timeout', 'contradiction', 'panic', 'server-not-synchronized']), of: id },
  'cristian.ignored': { reason: z.enum(['stale-term', 'not-leader', 'unasked', 'slow']), from: anyNodeId },
  'cristian.compared': {
    single: integer,
    singleError: integer,
    minRtt: integer,
    minRttError: integer,
    intersection: integer,
    intersectionError: integer,
  },
  'cristian.disproved': { leastDelay: integer, roundTrip: integer },
  'berkeley.round-started': { round: count, polled: count },
  'berkeley.sampled': reading,
  'berkeley.round-finished': {
    round: count,
    average: integer,
    agreeing: count,
    heard: count,
    averaged: ids,
    rule: z.enum(averages),
    counted: z
      .array(z.object({ of: id, offset: integer }))
      .max(maxMembers)
      .optional(),
  },
  'berkeley.round-refused': { round: count, reason: text },
  'berkeley.adjusted': { round: count, by: integer, how },
  'program.adjusted': { by: integer, how: z.literal('step'), bound: nullable(count) },
  'berkeley.ignored': {
    reason: z.enum(['stale-term', 'stale-round', 'not-leader', 'unasked', 'panic']),
    from: anyNodeId,
  },
  'berkeley.excluded': { of: id, offset: integer, why: z.enum(['beyond-gamma', 'frozen']) },
  'berkeley.readmitted': { of: id, offset: integer },
  'marzullo.sampled': reading,
  'marzullo.selected': { by: integer, how, error: integer, truechimers: ids, falsetickers: ids },
  'marzullo.refused': { reason: text },
  'marzullo.ignored': { reason: z.enum(['unasked', 'stale-term', 'not-synchronized']), from: anyNodeId },
};
