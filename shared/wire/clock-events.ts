/** The schemas of the events of clocks and clock synchronisation. */
import { z } from 'zod';
import { averages } from '../clocks/agreement.ts';
import { anyone, count, id, rate, whole } from '../model/schema.ts';
import { mostMembers } from '../protocol.ts';
import { eventSchema, text } from './event-schema.ts';

/** The maximum number of exchanges that a node retains between two fits. */
const maxExchanges = 256;
const how = z.enum(['step', 'slew']);
const ids = z.array(id).max(mostMembers);
const status = z.enum(['unknown', 'synchronized', 'free-running', 'disrupted']);
const reading = { of: id, offset: whole, error: whole, roundTrip: whole };

export const clockEvents = {
  'clock.status': eventSchema('clock.status', { status, why: text }),
  'clock.fitted': eventSchema('clock.fitted', {
    of: id,
    at: whole,
    ahead: whole,
    rate,
    margin: whole,
    exchanges: count,
    heard: z.array(z.strictObject({ at: whole, high: whole, low: whole })).max(maxExchanges),
  }),
  'cristian.sampled': eventSchema('cristian.sampled', { of: id, server: whole, roundTrip: whole }),
  'cristian.read': eventSchema('cristian.read', { of: id, by: whole, how, error: whole, roundTrip: whole, samples: count, attempts: count }),
  'cristian.failed': eventSchema('cristian.failed', { reason: z.enum(['timeout', 'contradiction', 'panic', 'server-not-synchronized']), of: id }),
  'cristian.ignored': eventSchema('cristian.ignored', { reason: z.enum(['stale-term', 'not-leader', 'unasked', 'slow']), from: anyone }),
  'cristian.compared': eventSchema('cristian.compared', {
    single: whole,
    singleError: whole,
    minRtt: whole,
    minRttError: whole,
    intersection: whole,
    intersectionError: whole,
  }),
  'cristian.disproved': eventSchema('cristian.disproved', { leastDelay: whole, roundTrip: whole }),
  'berkeley.round-started': eventSchema('berkeley.round-started', { round: count, polled: count }),
  'berkeley.sampled': eventSchema('berkeley.sampled', reading),
  'berkeley.round-finished': eventSchema('berkeley.round-finished', {
    round: count,
    average: whole,
    agreeing: count,
    heard: count,
    averaged: ids,
    rule: z.enum(averages),
  }),
  'berkeley.round-refused': eventSchema('berkeley.round-refused', { round: count, reason: text }),
  'berkeley.adjusted': eventSchema('berkeley.adjusted', { round: count, by: whole, how }),
  'berkeley.ignored': eventSchema('berkeley.ignored', {
    reason: z.enum(['stale-term', 'stale-round', 'not-leader', 'unasked', 'panic']),
    from: anyone,
  }),
  'berkeley.excluded': eventSchema('berkeley.excluded', { of: id, offset: whole, why: z.enum(['beyond-gamma', 'frozen']) }),
  'berkeley.readmitted': eventSchema('berkeley.readmitted', { of: id, offset: whole }),
  'marzullo.sampled': eventSchema('marzullo.sampled', reading),
  'marzullo.selected': eventSchema('marzullo.selected', { by: whole, how, error: whole, truechimers: ids, falsetickers: ids }),
  'marzullo.refused': eventSchema('marzullo.refused', { reason: text }),
  'marzullo.ignored': eventSchema('marzullo.ignored', { reason: z.enum(['unasked', 'stale-term', 'not-synchronized']), from: anyone }),
};
