/** The schemas of the events of elections and the failure detector. */
import { z } from 'zod';
import { anyNodeId, count, id, integer, term } from '../../core/schema.ts';
import { kindName, text } from './event-schema.ts';

export const electionEvents = {
  'heartbeat.trusted': { peer: id, start: count },
  'heartbeat.suspected': { peer: id, silent: integer, why: z.enum(['missed', 'unreachable']) },
  'heartbeat.stalled': { gap: integer },
  'election.elected': { leader: id, term },
  'election.forgotten': { term },
  'election.started': { number: count, why: text },
  'election.stepped-down': { term, why: text },
  'election.stale': { from: anyNodeId, message: kindName, term },
  'election.skipped': { past: id },
  'election.orphan': { hops: count },
  'election.granted': { term },
  'election.refused': { term, why: text },
  'election.lease': { term, lasts: integer },
};
