/**
 * One schema for each kind of event that a node reports. Every event is validated here before it is checked, displayed
 * or stored.
 *
 * A buggy program or another version may omit fields. A checker that read a missing field would crash or report a false
 * violation.
 */

import { z } from 'zod';
import type { EventBody, EventHeader, HistoryEvent } from '../history.ts';
import { clockEvents } from './clock-events.ts';
import { cacheByKind, compileByMessageKind, fieldOf, parseWithCompiled } from './compiled.ts';
import { electionEvents } from './election-events.ts';
import { eventSchemas, quickVector } from './event-schema.ts';
import { message, messages } from './messages.ts';
import { mutexEvents } from './mutex-events.ts';
import { clockFaultEvent, nodeEvents } from './node-events.ts';
import { findIdentityError, findImplausibleNumber, maxPlausibleNumber, type Roles } from './plausible.ts';
import { tableOf } from './table.ts';

export const events = tableOf<EventBody, keyof EventHeader>()({
  ...eventSchemas({ ...nodeEvents, ...clockEvents, ...electionEvents, ...mutexEvents }),
  'clock.fault': clockFaultEvent,
});

const [first, ...others] = Object.values(events);
const event = z.discriminatedUnion('kind', [first as NonNullable<typeof first>, ...others]);

/**
 * For each event kind, a function that gives the compiled schema. An event that holds a message has one for each
 * message kind.
 */
const compiledEvent = cacheByKind<z.ZodType, (messageKind: unknown) => z.ZodType | undefined>(events, (source) => {
  const schema = source instanceof z.ZodObject ? source.extend({ vector: quickVector }) : source;
  if (schema instanceof z.ZodObject && schema.shape.message === message) return compileByMessageKind(schema, messages);
  const compiled = z.compile(schema);
  return () => compiled;
});

/** Returns `undefined` unless `value` claims to be of a known kind. */
const compiledSchemaOf = (value: unknown): z.ZodType | undefined =>
  compiledEvent(fieldOf(value, 'kind'))?.(fieldOf(fieldOf(value, 'message'), 'kind'));

/** A quick test for the readers of long histories. It gives no reason, and also refuses what only a file may hold. */
export const isWireEvent = (value: unknown): boolean => compiledSchemaOf(value)?.safeParse(value).success === true;

export type EventRead =
  | { readonly ok: true; readonly event: HistoryEvent }
  | { readonly ok: false; readonly kind: string; readonly why: string };

/** The node that reports an event, and the time of the report. */
export interface EventOrigin {
  readonly node: number;
  readonly cluster: Roles;
  readonly wallUs: number;
}

/** Validates an event that `node` reports about itself. `wallUs` is the current wall-clock time. */
export function readEvent(value: unknown, { node, cluster, wallUs }: EventOrigin): EventRead {
  const read = parseEvent(value);
  if (!read.ok) return read;
  const { kind, node: eventNode } = read.event;
  if (eventNode !== node) return { ok: false, kind, why: `the event belongs to node ${eventNode}` };
  const tooLarge = findImplausibleNumber(read.event, maxPlausibleNumber(wallUs));
  if (tooLarge !== undefined) return { ok: false, kind, why: `the number ${tooLarge} is implausibly large` };
  const why = findIdentityError(events[kind], read.event, cluster);
  return why === undefined ? read : { ok: false, kind, why };
}

/** Validates only the shape of an event. */
function parseEvent(value: unknown): EventRead {
  const parsed = parseWithCompiled(compiledSchemaOf(value), event, value);
  if (parsed.success) return { ok: true, event: parsed.data as HistoryEvent };
  const [issue] = parsed.error.issues;
  const { kind } = (value ?? {}) as { readonly kind?: unknown };
  return {
    ok: false,
    kind: typeof kind === 'string' ? kind.slice(0, 64) : 'no kind',
    why: issue === undefined ? 'no event' : `${issue.path.join('.') || 'event'}: ${issue.message}`.slice(0, 200),
  };
}
