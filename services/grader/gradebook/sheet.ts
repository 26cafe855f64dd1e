/** What differs between the gradebooks of Moodle and Canvas. */
import type { Author } from '../submissions/platforms.ts';
import type { Row } from './table.ts';

/** A group has a row for each member. `doubt` says why no row is certain, as a clause about the submission. */
export type Match = { readonly rows: readonly Row[] } | { readonly doubt: string };

export interface Sheet {
  readonly platform: 'Moodle' | 'Canvas';
  readonly header: Row;
  readonly students: readonly Row[];
  /** The index of the marks. */
  readonly column: number;
  /** The indexes of the columns that the filled file has. */
  readonly written: readonly number[];
  /** The index of the cell that identifies a student. It is the same in the filled file. */
  readonly idColumn: number;
  /** The rows that the filled file has even if no mark is entered in them. */
  readonly fixedRows: readonly Row[];
  /** The most points, as the file writes them. */
  readonly maximum: string;
  findRows(author: Author): Match;
  /** The name of the author's file in the upload of feedback, if the platform can take a report. */
  nameReport(author: Author): string | undefined;
}

/**
 * A cell as the filled file has it. An apostrophe keeps a spreadsheet from evaluating a formula. Both platforms find a
 * student by the id alone, so the other cells before the marks may get one. Moodle imports some of the later cells.
 */
export function copyCell({ column, idColumn }: Sheet, row: Row, index: number): string {
  const cell = row.cells[index] ?? '';
  const isFormula = /^\s*[=+\-@]/.test(cell) && !/^\s*[+-][\d.,]*\s*$/.test(cell);
  return isFormula && index < column && index !== idColumn ? `'${cell}` : cell;
}

/** `rows` are those with the id of one student. */
export const matchOneRow = (rows: readonly Row[] = []): Match =>
  rows.length > 1 ? { doubt: `its id is in ${rows.map(({ line }) => `line ${line}`).join(' and in ')}` } : { rows };
