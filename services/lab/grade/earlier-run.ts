/** Reads the filled gradebook that a run is about to replace. */
import type { Files } from '../../../shared/simulation/formats/zip.ts';
import { copyCell, type Sheet } from './sheet.ts';
import { cellOf, type Row, readTable } from './table.ts';

export interface EarlierFiles {
  readonly csv: Uint8Array;
  readonly reports: Files;
}

interface EarlierMark {
  readonly text: string;
  /** Whether all other cells of its row, and the maximum, are as in the gradebook. */
  readonly fits: boolean;
}

export interface EarlierRun {
  /** By the row of the gradebook. */
  readonly marks: ReadonlyMap<Row, EarlierMark>;
  /** Whether the files are for another assignment or other students, or cannot be read. */
  readonly hasOthers: boolean;
}

/**
 * For a submission that gets no mark now. If its program has run, only full marks are certain, because a gradebook
 * does not show whether a lower mark comes from a check that was not finished.
 */
export const keepsEarlierMark = ({ hasRun }: { readonly hasRun: boolean }, isFull: boolean): boolean =>
  !hasRun || isFull;

export function readEarlierRun(sheet: Sheet, files: EarlierFiles | undefined): EarlierRun {
  const nothing = { marks: new Map(), hasOthers: files !== undefined };
  if (files === undefined) return nothing;
  let rows: readonly Row[];
  try {
    ({ rows } = readTable(Buffer.from(files.csv), (reason) => {
      throw new Error(reason);
    }));
  } catch {
    return nothing;
  }
  const { header, students, column, idColumn, written, maximum } = sheet;
  const markOf = (row: Row | undefined): string => cellOf(row, written.indexOf(column));
  if (markOf(rows[0]) !== cellOf(header, column)) return nothing;

  const byId = Map.groupBy(students, (row) => cellOf(row, idColumn));
  const marked = rows.slice(1).filter((row) => markOf(row) !== '' && /\d$/.test(cellOf(row, idColumn)));
  // Moodle has the maximum in each row, and Canvas in a row of its own.
  const hasSameMaximum = rows.every((row) => cellOf(row, 0) !== 'Points Possible' || markOf(row) === maximum);
  const marks = new Map<Row, EarlierMark>();
  for (const earlier of marked) {
    const [row, other] = byId.get(cellOf(earlier, idColumn)) ?? [];
    if (row === undefined || other !== undefined) continue;
    const isSameRow = written.every(
      (index, i) =>
        index === column || [cellOf(row, index), copyCell(sheet, row, index).trim()].includes(cellOf(earlier, i)),
    );
    marks.set(row, { text: markOf(earlier), fits: isSameRow && hasSameMaximum });
  }
  return { marks, hasOthers: marks.size < marked.length };
}
