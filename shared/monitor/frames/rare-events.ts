/**
 * The rare events: those that say what happened to the cluster. The monitor and the web UI keep them apart from the
 * frequent events, which would push them out within a minute.
 */
import type { ConsoleEvent } from './live-frames.ts';

/** How long the web UI can show the past, in microseconds. */
export const retentionUs = 600_000_000;

const incidentKinds: ReadonlySet<ConsoleEvent['kind']> = new Set([
  'node.started',
  'node.stopped',
  'node.silent',
  'node.heard',
  'node.lies',
  'node.switched',
  'clock.fault',
  'link.shaped',
]);

const reactionKinds: ReadonlySet<ConsoleEvent['kind']> = new Set([
  'election.stepped-down',
  'election.forgotten',
  'mutex.lapsed',
  'mutex.reclaimed',
  'mutex.regenerated',
  'mutex.fenced',
  'mutex.unwritten',
  'berkeley.excluded',
  'berkeley.readmitted',
  'cristian.disproved',
]);

/** A start, a stop, a pause, a fault, a switch or a new leader. */
export const isIncident = (event: ConsoleEvent): boolean =>
  incidentKinds.has(event.kind) || (event.kind === 'election.elected' && event.leader === event.node);

/** What an algorithm does only when something has gone wrong. */
export const isReaction = (event: ConsoleEvent): boolean =>
  reactionKinds.has(event.kind) || (event.kind === 'ledger.accepted' && event.stale);
