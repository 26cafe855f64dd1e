/** Events as CSV, quoted as in RFC 4180. */

import { printable } from '../../core/text/printable.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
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

export function foldCsv(nodes: readonly ExportedNode[], writeLine: (line: string) => void): ExportFold {
  const names = namesIn({ nodes });
  writeLine('seq,trueUs,clockUs,node,kind,lamport,details');
  return { observe: (event) => writeLine(formatRow(event, names)), finish: () => undefined };
}

/**
 * An event that the console added has `null` as its clock. `join` writes that as an empty field. The escapes of
 * `printable` are valid JSON.
 */
const formatRow = (
  { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, ...details }: HistoryEvent,
  names: Names,
): string =>
  [
    seq,
    trueUs,
    clockUs,
    textField(escapeName(nameOf(names, node))),
    kind,
    lamport,
    textField(printable(JSON.stringify(details))),
  ].join();

/** A line feed and a tab stay, because CSV can quote them and they cannot control a terminal. */
const escapeName = (name: string): string => name.replaceAll(/[^\n\t]+/g, printable);

/** A spreadsheet evaluates a field that starts like a formula, even in quotes. An apostrophe in front makes it text. */
export function textField(value: string): string {
  const text = /^\s*[=+\-@]|^[\t\r]/.test(value) ? `'${value}` : value;
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
