/** The schemas of the events of mutual exclusion and the ledger. */
import { z } from 'zod';
import { maxMembers } from '../../core/protocol.ts';
import { anyNodeId, count, id, integer, nullable, term } from '../../core/schema.ts';
import { kindName, token } from './event-schema.ts';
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
  'mutex.requested': { request: count, timestamp: count },
  'mutex.entered': { request: count, generation: count, token: nullable(token), waited: integer },
  'mutex.exited': { request: count, held: integer },
  'mutex.blocked': { request: count, on: ids },
  'mutex.skipped': { request: count, past: id },
  'mutex.lapsed': { request: count, token },
  'mutex.reclaimed': { from: anyNodeId, why: z.enum(['crashed', 'lapsed']) },
  'mutex.regenerated': { term, instead: nullable(term) },
  'mutex.refused': { message: kindName, from: anyNodeId, why: z.enum(['stale-term', 'duplicate', 'outdated']) },
  'mutex.recovered': { from: anyNodeId, message: lockMessage },
  'mutex.written': { request: count, value: count },
  'mutex.fenced': { request: count, token: nullable(token), highest: nullable(highestToken) },
  'mutex.unwritten': { request: count },
  'ledger.recovered': { stored: z.boolean(), value: count, generation: count, highest: nullable(highestToken) },
  'ledger.accepted': { ...write, value: count, stale: z.boolean() },
  'ledger.refused': { ...write, highest: nullable(highestToken) },
};
