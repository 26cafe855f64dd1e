/**
 * What a node tells the console over `/history`, checked where it comes in.
 *
 * A node has proven that it holds the cluster key, but a program with a bug, or of another version, holds it too. An event that does
 * not fit the schema of its kind never reaches a checker: it is left out, counted and named, and so the history has a gap where it
 * was, which weakens what rests on it.
 */

import { z } from 'zod';
import { parseJson } from '../../../shared/formats/json.ts';
import { anyone, count, nullable } from '../../../shared/model/schema.ts';
import type { TrueTime } from '../../../shared/time.ts';
import { type EventRead, readEvent, type Telling } from '../../../shared/wire/events.ts';
import { setup } from '../../../shared/wire/node-events.ts';
import { beyond } from '../../../shared/wire/plausible.ts';
import { furthest, messageKinds } from '../../../shared/wire.ts';
import type { NodeFrame } from '../monitor/told.ts';

/** Who speaks, and when. */
export interface Speaker extends Telling {
  /** The console's own monotonic clock, and how far that of the node's host is ahead of it: nought on one host. */
  readonly nowUs: number;
  readonly aheadUs: number;
  /** Whether its host is another, whose true time is not quite ours. */
  readonly isElsewhere?: boolean;
}

/** Nobody tells of what is yet to come, but two readings of one clock may be taken out of turn. */
const toleranceUs = ({ isElsewhere = false }: Speaker): number => (isElsewhere ? 1_000_000 : 100_000);

const text = z.string().max(64);
/** Totals are kept for as long as the console runs, so that their kinds must be few. */
const counted: ReadonlySet<string> = new Set(messageKinds);
/** More than there are kinds of messages. */
const mostKinds = 256;

const error = nullable(count);
const host = z.object({
  source: z.enum(['counter', 'chronyd', 'kernel', 'played', 'unknown']).catch('unknown'),
  estimatedUs: error,
  maximumUs: error,
});

const frame = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('hello'),
    version: text.optional(),
    wire: count.optional(),
    host: host.optional(),
    bootId: text,
    name: text,
    role: text,
    incarnation: count,
    trueUs: count,
    setup: z.object({ number: count, ...setup }).optional(),
    generation: count.optional(),
  }),
  /** It was killed by order, and stays down for so many microseconds. */
  z.object({ type: z.literal('down'), forUs: count }),
  z.object({ type: z.literal('events'), events: z.array(z.unknown()) }),
  z.object({
    type: z.literal('upto'),
    trueUs: count,
    messages: z
      .record(text, z.object({ attempted: count, delivered: count, dropped: count, unanswered: count }))
      .refine((kinds) => Object.keys(kinds).length <= mostKinds),
    host: host.optional(),
    awaits: z.array(anyone).max(64).default([]),
  }),
  z.object({ type: z.literal('result'), id: text, ok: z.boolean(), error: z.string().max(256).optional() }),
]);

/** `undefined` for what is no frame at all. */
export function decodeNodeFrame(raw: string, speaker: Speaker): NodeFrame | undefined {
  const parsed = frame.safeParse(parseJson(raw)).data;
  if (parsed?.type === 'events') {
    const read = parsed.events.map((event) => translated(readEvent(event, speaker), speaker));
    return {
      type: 'events',
      events: read.flatMap((r) => (r.ok ? [r.event] : [])),
      unreadable: read.filter((r) => !r.ok),
    };
  }
  if (parsed === undefined || beyond(parsed, furthest(speaker.wallUs)) !== undefined) return undefined;
  if (parsed.type !== 'upto') return parsed as NodeFrame;
  const trueUs = parsed.trueUs - speaker.aheadUs;
  if (trueUs > speaker.nowUs + toleranceUs(speaker)) return undefined;
  return { ...parsed, trueUs, messages: Object.fromEntries(Object.entries(parsed.messages).filter(([kind]) => counted.has(kind))) };
}

/** An event at the instant that the console's own clock showed. */
function translated(read: EventRead, speaker: Speaker): EventRead {
  if (!read.ok) return read;
  const { nowUs, aheadUs } = speaker;
  const trueUs = (read.event.trueUs - aheadUs) as TrueTime;
  if (trueUs > nowUs + toleranceUs(speaker)) return { ok: false, kind: read.event.kind, why: 'is yet to come' };
  return aheadUs === 0 ? read : { ok: true, event: { ...read.event, trueUs } };
}
