/**
 * Validates the frames that a node sends to the console over `/history`.
 *
 * The node has proved that it holds the cluster key, but it may still have a bug. An event
 * that does not match its schema never reaches a checker: it is skipped, counted and logged. That leaves a gap in the
 * history, so a checker may be unable to prove a violation near the gap.
 */

import { z } from 'zod';
import { parseJson } from '../../../shared/core/json.ts';
import { parseProgramName } from '../../../shared/core/message-names.ts';
import { count, nullable } from '../../../shared/core/schema.ts';
import type { TrueTime } from '../../../shared/core/time.ts';
import { maxCountedKinds, type NodeFrame } from '../../../shared/monitor/nodes/types.ts';
import { type EventOrigin, type EventRead, readEvent } from '../../../shared/runtime/wire/events.ts';
import { setup } from '../../../shared/runtime/wire/node.ts';
import { findImplausibleNumber } from '../../../shared/runtime/wire/plausible.ts';
import { maxPlausibleNumber, messageKinds } from '../../../shared/runtime/wire/wire.ts';
import { maxFailureLength } from '../../common/program-failure.ts';

/** The node that sent a frame, and the time of arrival. */
export interface FrameSender extends EventOrigin {
  /**
   * The console's monotonic clock. `aheadUs` is how far the clock of the node's host is ahead of it: zero on the same
   * host.
   */
  readonly nowUs: number;
  readonly aheadUs: number;
  /** Whether the node runs on another host, whose true time differs slightly from the console's. */
  readonly isElsewhere?: boolean;
}

/** How far in the future a timestamp may be. Two readings of the same clock can be slightly out of order. */
const toleranceUs = ({ isElsewhere = false }: FrameSender): number => (isElsewhere ? 1_000_000 : 100_000);

const text = z.string().max(64);
/**
 * Only known message kinds and the message types of a user's program are counted, because the totals stay in memory
 * while the console runs.
 */
const countedKinds: ReadonlySet<string> = new Set(messageKinds);
const isCounted = (kind: string): boolean =>
  countedKinds.has(kind) || countedKinds.has(parseProgramName(kind)?.kind ?? kind);

const error = nullable(count);
const host = z.object({
  source: z.enum(['counter', 'chronyd', 'kernel', 'played', 'unknown']),
  estimatedUs: error,
  maximumUs: error,
});

const frameSchema = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('hello'),
    version: text.optional(),
    host: host.optional(),
    bootId: text,
    name: text,
    role: text,
    incarnation: count,
    trueUs: count,
    processUs: count.optional(),
    containerUs: count.optional(),
    setup: z.object({ number: count, ...setup }).optional(),
    generation: count.optional(),
    summary: z.array(z.unknown()).optional(),
    linkCommands: z
      .array(z.object({ verb: text, args: z.array(z.union([z.string().max(256), z.number()])).max(16), agoUs: count }))
      .optional(),
  }),
  /** The node was killed by a command, and stays down for `forUs` microseconds. */
  z.object({ type: z.literal('down'), forUs: count }),
  /** The user's program failed, and the node stays down until it is restarted. */
  z.object({
    type: z.literal('failed'),
    summary: z.string().max(maxFailureLength),
    output: z.string().max(maxFailureLength),
  }),
  z.object({ type: z.literal('events'), events: z.array(z.unknown()) }),
  z.object({
    type: z.literal('upto'),
    trueUs: count,
    /** May leave out the kinds whose counts have not changed since the last `upto` frame on this connection. */
    messages: z
      .record(text, z.object({ attempted: count, delivered: count, dropped: count, unanswered: count }))
      .refine((kinds) => Object.keys(kinds).length <= maxCountedKinds)
      .optional(),
    host: host.optional(),
  }),
  z.object({ type: z.literal('result'), id: text, ok: z.boolean(), error: z.string().max(256).optional() }),
]);

const frame = z.compile(frameSchema);

/** Returns `undefined` if the text is not a valid frame. */
export function decodeNodeFrame(raw: string, sender: FrameSender): NodeFrame | undefined {
  const parsed = frame.safeParse(parseJson(raw)).data;
  if (parsed?.type === 'events') {
    const read = parsed.events.map((event) => toConsoleTime(readEvent(event, sender), sender));
    return {
      type: 'events',
      events: read.filter((r) => r.ok).map(({ event }) => event),
      unreadable: read.filter((r) => !r.ok),
    };
  }
  if (parsed === undefined || findImplausibleNumber(parsed, maxPlausibleNumber(sender.wallUs)) !== undefined)
    return undefined;
  if (parsed.type === 'hello' && parsed.summary !== undefined) {
    const summary = parsed.summary.map((event) => readEvent(event, sender)).flatMap((r) => (r.ok ? [r.event] : []));
    return { ...parsed, summary } as NodeFrame;
  }
  if (parsed.type !== 'upto') return parsed as NodeFrame;
  const trueUs = parsed.trueUs - sender.aheadUs;
  if (trueUs > sender.nowUs + toleranceUs(sender)) return undefined;
  const { messages, host } = parsed;
  return {
    type: 'upto',
    trueUs,
    host,
    messages: messages && Object.fromEntries(Object.entries(messages).filter(([kind]) => isCounted(kind))),
  };
}

/** Converts an event's true time to the console's clock, and rejects an event from the future. */
function toConsoleTime(read: EventRead, sender: FrameSender): EventRead {
  if (!read.ok) return read;
  const { nowUs, aheadUs } = sender;
  const trueUs = (read.event.trueUs - aheadUs) as TrueTime;
  if (trueUs > nowUs + toleranceUs(sender))
    return { ok: false, kind: read.event.kind, why: 'its time is in the future' };
  return aheadUs === 0 ? read : { ok: true, event: { ...read.event, trueUs } };
}
