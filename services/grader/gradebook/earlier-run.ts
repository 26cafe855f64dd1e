/** Finds out whether the file that a run is about to replace has marks which this run lacks. */
import { readFileSync } from 'node:fs';
import { decodeText } from '../../../shared/formats/text.ts';
import type { Output } from '../../common/user-files/output.ts';
import { cellOf, type Row, readTable } from './table.ts';

/** Returns one text for each mark in a file. */
export type ListMarks = (bytes: Uint8Array) => readonly string[];

export const readRows = (bytes: Uint8Array): readonly Row[] =>
  readTable(bytes, (reason) => {
    throw new Error(reason);
  }).rows;

/** A 0 may be no mark, so any new score of the same submission replaces it. */
export const listScores: ListMarks = (bytes) =>
  readRows(bytes)
    .slice(1)
    .flatMap((row) => {
      const name = cellOf(row, 0);
      const score = cellOf(row, 1);
      const maximum = cellOf(row, 2);
      return score === '0' ? [name] : [name, `${name}: ${score} of ${maximum}`];
    });

export const listReportedScore: ListMarks = (bytes) =>
  decodeText(bytes).match(/^.*: \d+ of \d+ stages? passed.*/) ?? [];

/** A file that cannot be read may have any marks. */
export function hasOtherMarks(
  { hadContent, realPath }: Output,
  listMarks: ListMarks,
  marks: readonly string[],
): boolean {
  const known = new Set(marks);
  try {
    return hadContent && listMarks(readFileSync(realPath)).some((mark) => !known.has(mark));
  } catch {
    return true;
  }
}
