/**
 * The input and the result of an export. The command line and the web UI build the same input, so they write the same
 * files.
 */

import { fullNameOf } from '../../core/message-names.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { NamedNode } from '../../core/text/names.ts';
import type { Names } from '../../formats/transcript.ts';
import { type EventOf, type HistoryEvent, isMessageEvent, isNote } from '../../runtime/history.ts';
import { addStops } from '../replay/inferred-events.ts';

export type ExportedNode = Required<NamedNode>;

/** A history, and the span of true time to export. Both ends belong to the span. */
export interface Excerpt {
  /**
   * Ordered by true time. Includes the console's notes: events that the console added, for example when a node fell
   * silent. Events outside the span determine the state at the start and the end of the span.
   */
  readonly events: readonly HistoryEvent[];
  readonly nodes: readonly ExportedNode[];
  readonly fromUs: number;
  readonly untilUs: number;
  /** Selects messages by their full name. Default: all messages. */
  readonly keepsMessage?: ((name: string) => boolean) | undefined;
}

export interface ExportResult {
  /** Without a final newline. */
  readonly text: string;
  /** A warning for the user that the file is incomplete or hard to read. */
  readonly warning?: string;
}

/** Exports the events of a span one by one, so that they need not be in memory together. */
export interface ExportFold {
  observe(event: HistoryEvent): void;
  /** Writes the last lines, and returns the warning of an `ExportResult`. */
  finish(): string | undefined;
}

export type StartExportFold = (nodes: readonly ExportedNode[], writeLine: (line: string) => void) => ExportFold;

export function exportWithFold(start: StartExportFold, excerpt: Excerpt): ExportResult {
  const lines: string[] = [];
  const fold = start(excerpt.nodes, (line) => lines.push(line));
  for (const event of eventsInSpan(excerpt)) fold.observe(event);
  const warning = fold.finish();
  return { text: lines.join('\n'), ...(warning !== undefined && { warning }) };
}

const hasMessage = (event: HistoryEvent): event is EventOf<Extract<HistoryEvent['kind'], `message.${string}`>> =>
  isMessageEvent(event.kind);

export const isExported = (event: HistoryEvent, { fromUs, untilUs, keepsMessage }: Excerpt): boolean =>
  event.trueUs >= fromUs &&
  event.trueUs <= untilUs &&
  (keepsMessage === undefined || !hasMessage(event) || keepsMessage(fullNameOf(event.message)));

export const eventsInSpan = (excerpt: Excerpt): readonly HistoryEvent[] =>
  excerpt.events.filter((event) => isExported(event, excerpt));

/** Replaces the console's notes with the crashes that they imply. */
export const nodeEvents = (events: readonly HistoryEvent[]): readonly HistoryEvent[] =>
  addStops(events).filter(({ kind }) => !isNote(kind));

export const namesIn = ({ nodes }: Pick<Excerpt, 'nodes'>): Names =>
  new Map(nodes.map(({ id, name }) => [id as NodeId, name]));

/** The order in which diagrams show nodes: members, then devices, then the ledger. */
export function inDisplayOrder<T extends ExportedNode>(nodes: readonly T[]): readonly T[] {
  const rank = ({ role }: T): number => ['member', 'device', 'ledger'].indexOf(role);
  return nodes.toSorted((a, b) => rank(a) - rank(b) || a.id - b.id);
}
