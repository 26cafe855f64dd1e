/** Reads and writes the CSV of a gradebook, also after a spreadsheet has saved it. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { CsvError, parse } from 'csv-parse/sync';
import { formatExactCsv } from '../../../shared/formats/csv.ts';
import { decodeText, hasStrayBytes } from '../../../shared/formats/text.ts';

export interface Row {
  /** The line of the file on which the row starts, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

export interface Table {
  /** Without the empty ones. */
  readonly rows: readonly Row[];
  readonly separator: string;
  /** Excel needs it to recognise UTF-8, so a file that had one gets one again. */
  readonly byteOrderMark: string;
}

/** Throws. `reason` is a clause about the file. */
export type Refuse = (reason: string) => never;

export const cellOf = (row: Row | undefined, column: number): string => row?.cells[column]?.trim() ?? '';
export const countFilled = ({ cells }: Row): number => cells.filter((cell) => cell.trim() !== '').length;

/** The decimal mark is that of the lecturer's language. */
export const parseNumber = (cell: string): number =>
  /^\d+(?:[.,]\d+)?$/.test(cell) ? Number(cell.replace(',', '.')) : Number.NaN;

const countLineBreaks = (text: string): number => text.match(/\r\n?|\n/g)?.length ?? 0;

/** A title, a date or a decimal number may have another separator, but the right one gives the most cells. */
function findSeparator(text: string): string {
  const unquoted = text.slice(0, 100_000).replaceAll(/"[^"]*"/g, '');
  const countCells = (separator: string): number => unquoted.split(separator).length;
  return [',', ';', '\t'].reduce((best, each) => (countCells(each) > countCells(best) ? each : best));
}

export function readTable(bytes: Uint8Array, refuse: Refuse): Table {
  const text = decodeText(bytes);
  if (hasStrayBytes(bytes) || text.includes('\0')) {
    const line = 1 + countLineBreaks(text.slice(0, text.search(/[\0\uFFFD]/)));
    refuse(
      `line ${line} is not CSV in UTF-8. Give the file as the platform exports it, or save it in Excel as "CSV UTF-8"`,
    );
  }
  const separator = findSeparator(text);
  const rows: Row[] = [];
  let line = 1;
  function addRow(cells: string[]): undefined {
    rows.push({ line, cells });
    line += 1 + countLineBreaks(cells.join());
  }
  try {
    // With `relax_quotes`, an unclosed quote would join the rows of two students.
    parse(text, {
      delimiter: separator,
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      on_record: addRow,
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    refuse(
      `line ${line} has a quote (") that is not closed, or not at the edge of its cell. Correct it, or give the file as the platform exports it`,
    );
  }
  const byteOrderMark = getBOMEncoding(bytes) === null ? '' : '\uFEFF';
  return { rows: rows.filter((row) => countFilled(row) > 0), separator, byteOrderMark };
}

/** A separator too many would move a student's cells into the wrong columns. */
export function refuseLongRows(header: Row, rows: readonly Row[], refuse: Refuse): void {
  const { length } = header.cells;
  const long = rows.find(({ cells }) => cells.length > length);
  if (long !== undefined)
    refuse(`line ${long.line} has ${long.cells.length} cells, but line ${header.line} has only ${length} titles`);
}

export const formatTable = ({ separator, byteOrderMark }: Table, rows: readonly (readonly string[])[]): string =>
  byteOrderMark + formatExactCsv(rows, separator);
