/** A span of the history in the formats of other programs. Each is text, made of what the control room kept, and of nothing else. */
import { type HistorySpan, writeHistorySpan } from '../../../shared/formats/history.ts';
import { isNote, type HistoryEvent as Recorded } from '../../../shared/history.ts';
import type { NodeId } from '../../../shared/protocol.ts';
import { shiviz, tsviz } from '../../../shared/sim/shiviz.ts';
import type { HistoryEvent } from '../live-frames.ts';

export type Names = ReadonlyMap<number, string>;

interface Format {
  readonly title: string;
  readonly ending: string;
  readonly type: string;
  write(events: readonly HistoryEvent[], names: Names, span: Omit<HistorySpan, 'events'>): string;
}

const header: ReadonlySet<string> = new Set(['seq', 'node', 'incarnation', 'trueUs', 'clockUs', 'lamport', 'vector', 'hybrid', 'kind']);
/** More messages than this no reader of a sequence diagram can follow. */
const mostArrows = 300;

/** A field in quotes where it holds what separates fields. */
const cell = (value: unknown): string => {
  const text = typeof value === 'string' ? value : JSON.stringify(value ?? '');
  return /[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
};

/** Lines that the control room wrote itself belong to no process. */
const told = (events: readonly HistoryEvent[]): readonly Recorded[] => events.filter(({ kind }) => !isNote(kind)) as unknown as readonly Recorded[];

function csv(events: readonly HistoryEvent[], names: Names): string {
  const rows = events.map((event) => {
    const rest = Object.fromEntries(Object.entries(event).filter(([field]) => !header.has(field)));
    return [event.seq, event.trueUs, event.clockUs, names.get(event.node) ?? event.node, event.kind, event.lamport, rest].map(cell).join();
  });
  return ['seq,trueUs,clockUs,node,kind,lamport,details', ...rows].join('\n');
}

const kindOf = ({ message }: HistoryEvent): string => (message as { readonly kind: string }).kind;

function mermaid(events: readonly HistoryEvent[], names: Names): string {
  const name = (id: unknown): string => names.get(Number(id)) ?? `node ${id}`;
  const arrows = events.flatMap((event): readonly string[] => {
    switch (event.kind) {
      case 'message.received':
        return [`${name(event.from)}->>${name(event.node)}: ${kindOf(event)}`];
      case 'message.dropped':
      case 'message.unanswered':
        return [`${name(event.node)}-x${name(event.to)}: ${kindOf(event)} (${event.why ?? 'unanswered'})`];
      default:
        return [];
    }
  });
  return ['sequenceDiagram', ...[...names.values()].map((one) => `participant ${one}`), ...arrows.slice(0, mostArrows)].join('\n  ');
}

export const formats: Readonly<Record<string, Format>> = {
  jsonl: {
    title: 'JSONL',
    ending: 'jsonl',
    type: 'application/jsonl',
    write: (events, _, span) => writeHistorySpan({ ...span, events }).trimEnd(),
  },
  csv: { title: 'CSV', ending: 'csv', type: 'text/csv', write: csv },
  shiviz: {
    title: 'ShiViz',
    ending: 'shiviz.log',
    type: 'text/plain',
    write: (events, names) => shiviz(told(events), names as ReadonlyMap<NodeId, string>).join('\n'),
  },
  tsviz: {
    title: 'TSViz',
    ending: 'tsviz.log',
    type: 'text/plain',
    write: (events, names) => tsviz(told(events), names as ReadonlyMap<NodeId, string>).join('\n'),
  },
  mermaid: { title: 'Mermaid', ending: 'mmd', type: 'text/plain', write: mermaid },
};

/** Has the browser keep a file. */
export function download(text: string, name: string, type: string): void {
  const url = URL.createObjectURL(new Blob([`${text}\n`], { type }));
  const link = Object.assign(document.createElement('a'), { href: url, download: name });
  link.click();
  URL.revokeObjectURL(url);
}
