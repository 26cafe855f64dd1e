/** Events as CSV, quoted as in RFC 4180. */
import { nameOf } from '../report/transcript.ts';
import { type Excerpt, type ExportResult, eventsInSpan, namesIn } from './excerpt.ts';

export function exportCsv(excerpt: Excerpt): ExportResult {
  const names = namesIn(excerpt);
  const rows = eventsInSpan(excerpt).map(({ seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, ...details }) =>
    // An event that the console added has `null` as its clock. `join` writes that as an empty field.
    [seq, trueUs, clockUs, textField(nameOf(names, node)), kind, lamport, textField(JSON.stringify(details))].join(),
  );
  return { text: ['seq,trueUs,clockUs,node,kind,lamport,details', ...rows].join('\n') };
}

/** A spreadsheet evaluates a field that starts like a formula, even in quotes. An apostrophe in front makes it text. */
export function textField(value: string): string {
  const text = /^\s*[=+\-@]|^[\t\r]/.test(value) ? `'${value}` : value;
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
