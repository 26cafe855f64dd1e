/** The schemas of the events of elections and the failure detector. */
import { z } from 'zod';
import { anyNodeId, count, id, integer, term } from '../../core/schema.ts';
import { eventSchema, kindName, text } from './event-schema.ts';

export const electionEvents = {
  'heartbeat.trusted': eventSchema('heartbeat.trusted', { peer: id, start: count }),
  'heartbeat.suspected': eventSchema('heartbeat.suspected', {
    peer: id,
    silent: integer,
    why: z.enum(['missed', 'unreachable']),
  }),
  'heartbeat.stalled': eventSchema('heartbeat.stalled', { gap: integer }),
  'election.elected': eventSchema('election.elected', { leader: id, term }),
  'election.forgotten': eventSchema('election.forgotten', { term }),
  'election.started': eventSchema('election.started', { number: count, why: text }),
  'election.stepped-down': eventSchema('election.stepped-down', { term, why: text }),
  'election.stale': eventSchema('election.stale', { from: anyNodeId, message: kindName, term }),
  'election.skipped': eventSchema('election.skipped', { past: id }),
  'election.orphan': eventSchema('election.orphan', { hops: count }),
  'election.granted': eventSchema('election.granted', { term }),
  'election.refused': eventSchema('election.refused', { term, why: text }),
  'election.lease': eventSchema('election.lease', { term, lasts: integer }),
};
