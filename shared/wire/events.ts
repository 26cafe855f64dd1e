/**
 * Every event that a node tells, one schema a kind: what is judged, drawn and kept of a history has passed here.
 *
 * A program with a bug, or of another version, leaves fields out, and a checker that reads a field which is not there fails, or
 * finds somebody guilty.
 */
import { z } from 'zod';
import type { Happening, Header, HistoryEvent } from '../history.ts';
import { clockEvents } from './clock-events.ts';
import { electionEvents } from './election-events.ts';
import { knownPart } from './known.ts';
import { mutexEvents } from './mutex-events.ts';
import { nodeEvents } from './node-events.ts';
import { beyond, furthest, type Roles, stranger } from './plausible.ts';
import { tableOf } from './table.ts';

export const events = tableOf<Happening, keyof Header>()({ ...nodeEvents, ...clockEvents, ...electionEvents, ...mutexEvents });

const [first, ...others] = Object.values(events);
const event = z.discriminatedUnion('kind', [first as NonNullable<typeof first>, ...others]);

export type EventRead = { readonly ok: true; readonly event: HistoryEvent } | { readonly ok: false; readonly kind: string; readonly why: string };

/** Who tells, and when. */
export interface Telling {
  readonly node: number;
  readonly cluster: Roles;
  readonly wallUs: number;
  /** Whether its build speaks a newer wire version than this one: what it says more is left out. */
  readonly isNewer: boolean;
}

/** One event as `node` of `cluster` tells it of itself when the wall clock shows `wallUs`. */
export function readEvent(value: unknown, { node, cluster, wallUs, isNewer }: Telling): EventRead {
  const read = eventOf(value, isNewer);
  if (!read.ok) return read;
  const { kind, node: of } = read.event;
  const far = beyond(read.event, furthest(wallUs));
  const why = of !== node ? `tells of ${of}` : far !== undefined ? `nobody has counted to ${far}` : stranger(events[kind], read.event, cluster);
  return why === undefined ? read : { ok: false, kind, why };
}

/** Checks the shape of an event alone. */
function eventOf(value: unknown, isNewer = false): EventRead {
  const parsed = event.safeParse(value);
  if (parsed.success) return { ok: true, event: parsed.data as HistoryEvent };
  const known = isNewer ? knownPart(value, parsed.error.issues) : undefined;
  if (known !== undefined) return eventOf(known.value);
  const [issue] = parsed.error.issues;
  const { kind } = (value ?? {}) as { readonly kind?: unknown };
  return {
    ok: false,
    kind: typeof kind === 'string' ? kind.slice(0, 64) : 'no kind',
    why: issue === undefined ? 'no event' : `${issue.path.join('.') || 'event'}: ${issue.message}`.slice(0, 200),
  };
}
