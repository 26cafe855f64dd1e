/** The schemas of the events of elections and the failure detector. */
import { z } from 'zod';
import { anyone, count, id, term, whole } from '../model/schema.ts';
import { eventSchema, kindName, text } from './event-schema.ts';

export const electionEvents = {
  'heartbeat.trusted': eventSchema('heartbeat.trusted', { peer: id, start: count }),
  'heartbeat.suspected': eventSchema('heartbeat.suspected', { peer: id, silent: whole, why: z.enum(['missed', 'unreachable']) }),
  'heartbeat.stalled': eventSchema('heartbeat.stalled', { gap: whole }),
  'election.elected': eventSchema('election.elected', { leader: id, term }),
  'election.forgotten': eventSchema('election.forgotten', { term }),
  'election.started': eventSchema('election.started', { number: count, why: text }),
  'election.stepped-down': eventSchema('election.stepped-down', { term, why: text }),
  'election.stale': eventSchema('election.stale', { from: anyone, message: kindName, term }),
  'election.skipped': eventSchema('election.skipped', { past: id }),
  'election.orphan': eventSchema('election.orphan', { hops: count }),
  'election.granted': eventSchema('election.granted', { term }),
  'election.refused': eventSchema('election.refused', { term, why: text }),
  'election.lease': eventSchema('election.lease', { term, lasts: whole }),
};
