/**
 * The transcript of a run: one line for each event, in the same format for simulated and real histories.
 *
 * Symbols: `->` sent, `<-` received, `-x` dropped, `-?` the receiver is down, ` *` a protocol event, ` ~` a new clock
 * segment. With logical timestamps, a line ends with `L` (Lamport time), `V` (the vector, in node order) and `H`
 * (hybrid time, as seconds and a counter).
 */

import { displayNameOf, fullNameOf } from '../core/message-names.ts';
import { describeClockReason, toOffset } from '../core/offset.ts';
import type { NodeId } from '../core/protocol.ts';
import { describeBound, describeExactly, describeSigned } from '../core/text/duration.ts';
import { printable } from '../core/text/printable.ts';
import { elapsed, type TrueTime } from '../core/time.ts';
import type { EventHeader, HistoryEvent } from '../runtime/history.ts';

export type Names = ReadonlyMap<NodeId, string>;

/** Formats `history` with times in seconds since `from`. */
export const formatTranscript = (
  history: readonly HistoryEvent[],
  names: Names,
  from: TrueTime,
  { stamps = false } = {},
): readonly string[] => history.map(createLineFormatter(names, from, { stamps }));

/** Returns a function that formats one line of the transcript. */
export function createLineFormatter(
  names: Names,
  from: TrueTime,
  { stamps = false } = {},
): (event: HistoryEvent) => string {
  const width = nameWidth(names);
  return (event) => {
    const stamp = stamps ? `  ${formatStamps(event, names, from)}` : '';
    return `${formatElapsed(from, event.trueUs)} ${printable(nameOf(names, event.node)).padEnd(width)} ${printable(describeEvent(event, names))}${stamp}`;
  };
}

function formatStamps({ lamport, vector, hybrid }: EventHeader, names: Names, from: TrueTime): string {
  const entries = [...names.keys()].map((id) => vector[id] ?? 0);
  return `L${lamport} V(${entries.join(',')}) H${formatElapsed(from, hybrid.l as number as TrueTime).trim()}+${hybrid.c}`;
}

export const nameOf = (names: Names, id: NodeId): string => names.get(id) ?? `node ${id}`;

export const nameWidth = (names: Names): number =>
  [...names.values()].reduce((width, name) => Math.max(width, printable(name).length), 0);

const formatElapsed = (from: TrueTime, at: TrueTime): string => (elapsed(from, at) / 1e6).toFixed(6).padStart(11);

/** Describes an event without its time and node. */
export function describeEvent(event: HistoryEvent, names: Names): string {
  switch (event.kind) {
    case 'message.sent':
      return `-> ${nameOf(names, event.to)} ${formatMessage(event.message, names)}`;
    case 'message.received':
      return `<- ${nameOf(names, event.from)} ${displayNameOf(fullNameOf(event.message))} after ${describeExactly(event.delayUs)}`;
    case 'message.dropped':
      return `-x ${nameOf(names, event.to)} ${displayNameOf(fullNameOf(event.message))} (${event.why})`;
    case 'message.unanswered':
      return `-? ${nameOf(names, event.to)} ${displayNameOf(fullNameOf(event.message))}`;
    case 'link.shaped': {
      const { verb, to, how, lasts } = event;
      const receivers = to.length === 0 ? 'all' : to.map((id) => nameOf(names, id)).join('.');
      return [' *', event.kind, verb, receivers, how, lasts === null ? '' : `for ${describeExactly(lasts)}`]
        .filter((part) => part !== '')
        .join(' ');
    }
    case 'clock.line':
      return ` ~ ${formatSegment(event)}`;
    case 'clock.status':
      return ` * ${formatFields(protocolFields({ ...event, why: describeClockReason(event.why, formatOffset) }), names)}`;
    case 'berkeley.round-finished': {
      // The readings have lines of their own.
      const { counted, ...outcome } = event;
      return ` * ${formatFields(protocolFields(outcome), names)}`;
    }
    default:
      return ` * ${formatFields(protocolFields(event), names)}`;
  }
}

/** A program's message appears under its own type, with its fields as JSON. */
function formatMessage(message: { readonly kind: string; readonly body?: string }, names: Names): string {
  const name = fullNameOf(message);
  if (name === message.kind) return formatFields(message, names);
  return message.body === '{}' ? displayNameOf(name) : `${displayNameOf(name)} ${message.body}`;
}

function formatSegment({
  errorUs,
  ratePpm,
  offsetUs,
  boundUs,
  status,
}: Extract<HistoryEvent, { kind: 'clock.line' }>): string {
  const estimate =
    offsetUs === null || boundUs === null
      ? 'no error bound'
      : `offset ${formatOffset(toOffset(offsetUs))} ${describeBound(boundUs, true)}`;
  return `error ${formatOffset(errorUs)} rate ${formatRate(ratePpm)} ${estimate}, ${status}`;
}

const formatRate = (ppm: number): string => `${ppm < 0 ? '-' : '+'}${Math.abs(ppm).toFixed(1)} ppm`;
export const formatOffset = (us: number | null): string => (us === null ? 'unknown' : describeSigned(us, true));

/** An event without the common header fields. */
function protocolFields(event: HistoryEvent): { readonly kind: string } {
  const { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, ...rest } = event;
  return rest;
}

const signedDurationFields: ReadonlySet<string> = new Set(['by', 'offset', 'average', 'pending']);
const durationFields: ReadonlySet<string> = new Set(['error', 'roundTrip', 'waited', 'held']);
const nodeFields: ReadonlySet<string> = new Set(['of', 'from', 'to', 'leader', 'on', 'past']);

function formatFields({ kind, ...rest }: { readonly kind: string }, names: Names): string {
  return [kind, ...Object.entries(rest).map(([name, value]) => `${name}=${formatField(name, value, names)}`)].join(' ');
}

/** Formats a list: `5.6.7` for ids, and `3.1.0,5.1.2` for structured values. */
function formatList(name: string, values: readonly unknown[], names: Names): string {
  const separator = values.some((value) => typeof value === 'object') ? ',' : '.';
  return values.length === 0 ? 'none' : values.map((value) => formatField(name, value, names)).join(separator);
}

/** Formats an object: `1.5.1` for a term, and `1.5.1/3` for the third fencing token of that term. */
function formatObject(value: object, names: Names): string {
  const parts = Object.values(value);
  const isFlat = parts.every((part) => typeof part !== 'object' || part === null);
  return parts.map((part) => formatField('', part, names)).join(isFlat ? '.' : '/');
}

function formatField(name: string, value: unknown, names: Names): string {
  if (typeof value === 'number' && signedDurationFields.has(name)) return formatOffset(value);
  if (typeof value === 'number' && durationFields.has(name)) return describeExactly(value);
  if (typeof value === 'number' && nodeFields.has(name)) return nameOf(names, value as NodeId);
  if (Array.isArray(value)) return formatList(name, value, names);
  if (typeof value === 'object' && value !== null) return formatObject(value, names);
  return String(value).includes(' ') ? JSON.stringify(value) : String(value);
}
