/** Events as CSV. */

import { printable } from '../../core/text/printable.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { type Cells, formatCsv } from '../formats/csv.ts';
import { type Names, nameOf } from '../report/transcript.ts';
import {
  type Excerpt,
  type ExportedNode,
  type ExportFold,
  type ExportResult,
  exportWithFold,
  namesIn,
} from './excerpt.ts';

export const exportCsv = (excerpt: Excerpt): ExportResult => exportWithFold(foldCsv, excerpt);

/** Each call of the library checks its options again, which costs more than a row. */
const rowsPerCall = 500;

export function foldCsv(nodes: readonly ExportedNode[], writeLine: (line: string) => void): ExportFold {
  const names = namesIn({ nodes });
  writeLine('seq,trueUs,clockUs,node,kind,lamport,details');
  const rows: Cells[] = [];
  function flush(): undefined {
    if (rows.length > 0) writeLine(formatCsv(rows.splice(0)).slice(0, -'\n'.length));
  }
  return {
    observe(event) {
      rows.push(listCells(event, names));
      if (rows.length === rowsPerCall) flush();
    },
    finish: flush,
  };
}

/**
 * An event that the console added has `null` as its clock, which is an empty field. The escapes of
 * `printable` are valid JSON.
 */
const listCells = (
  { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, ...details }: HistoryEvent,
  names: Names,
): Cells => [seq, trueUs, clockUs, escapeName(nameOf(names, node)), kind, lamport, printable(JSON.stringify(details))];

/** A line feed and a tab stay, because CSV can quote them and they cannot control a terminal. */
const escapeName = (name: string): string => name.replaceAll(/[^\n\t]+/g, printable);
