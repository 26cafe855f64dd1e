/** The schemas of the events of mutual exclusion and the ledger. */
import { z } from 'zod';
import { maxMembers } from '../../core/protocol.ts';
import { anyNodeId, count, id, integer, nullable, term } from '../../core/schema.ts';
import { eventSchema, kindName, token } from './event-schema.ts';
import { highestToken, lockMessage } from './mutex.ts';

const ids = z.array(id).max(maxMembers);
const write = {
  from: anyNodeId,
  start: count,
  request: count,
  part: z.enum(['open', 'close']),
  token: nullable(token),
};

export const mutexEvents = {
  'mutex.requested': eventSchema('mutex.requested', { request: count, timestamp: count }),
  'mutex.entered': eventSchema('mutex.entered', {
    request: count,
    generation: count,
    token: nullable(token),
    waited: integer,
  }),
  'mutex.exited': eventSchema('mutex.exited', { request: count, held: integer }),
  'mutex.blocked': eventSchema('mutex.blocked', { request: count, on: ids }),
  'mutex.skipped': eventSchema('mutex.skipped', { request: count, past: id }),
  'mutex.lapsed': eventSchema('mutex.lapsed', { request: count, token }),
  'mutex.reclaimed': eventSchema('mutex.reclaimed', { from: anyNodeId, why: z.enum(['crashed', 'lapsed']) }),
  'mutex.regenerated': eventSchema('mutex.regenerated', { term, instead: nullable(term) }),
  'mutex.refused': eventSchema('mutex.refused', {
    message: kindName,
    from: anyNodeId,
    why: z.enum(['stale-term', 'duplicate', 'outdated']),
  }),
  'mutex.recovered': eventSchema('mutex.recovered', { from: anyNodeId, message: lockMessage }),
  'mutex.written': eventSchema('mutex.written', { request: count, value: count }),
  'mutex.fenced': eventSchema('mutex.fenced', {
    request: count,
    token: nullable(token),
    highest: nullable(highestToken),
  }),
  'mutex.unwritten': eventSchema('mutex.unwritten', { request: count }),
  'ledger.recovered': eventSchema('ledger.recovered', {
    stored: z.boolean(),
    value: count,
    generation: count,
    highest: nullable(highestToken),
  }),
  'ledger.accepted': eventSchema('ledger.accepted', { ...write, value: count, stale: z.boolean() }),
  'ledger.refused': eventSchema('ledger.refused', { ...write, highest: nullable(highestToken) }),
};
