/** Events as CSV. */

import { printable } from '../../core/text/printable.ts';
import { formatCsv } from '../../formats/csv.ts';
import { nameOf } from '../../formats/transcript.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { type ExportedNode, type ExportFold, namesIn } from './excerpt.ts';

const rowsPerCall = 500;

/** The library is slow for each call and each field. So it gets only the fields that need quotes, for many rows at once. */
export function foldCsv(nodes: readonly ExportedNode[], writeLine: (line: string) => void): ExportFold {
  const nameFields = namesIn({ nodes: nodes.map((node) => ({ ...node, name: formatName(node.name) })) });
  const waiting: HistoryEvent[] = [];

  function flush(): undefined {
    const events = waiting.splice(0);
    const details = formatCsv(events.map((event) => [formatDetails(event)])).split('\n');
    // An event that the console added has `null` as its clock. `join` writes that as an empty field.
    for (const [index, { seq, trueUs, clockUs, node, kind, lamport }] of events.entries())
      writeLine([seq, trueUs, clockUs, nameOf(nameFields, node), kind, lamport, details[index]].join());
  }

  writeLine('seq,trueUs,clockUs,node,kind,lamport,details');
  return {
    observe(event) {
      waiting.push(event);
      if (waiting.length === rowsPerCall) flush();
    },
    finish: flush,
  };
}

/** One line of JSON. The escapes of `printable` are valid in it. */
function formatDetails(event: HistoryEvent): string {
  const { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, ...details } = event;
  return printable(JSON.stringify(details));
}

/** A line feed and a tab stay, because CSV can quote them and they cannot control a terminal. */
const formatName = (name: string): string =>
  formatCsv([[name.replaceAll(/[^\n\t]+/g, printable)]]).slice(0, -'\n'.length);
