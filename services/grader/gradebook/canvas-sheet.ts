/**
 * Canvas' gradebook has the marks of the whole course. Its importer applies every cell of a file, however old the file
 * is, and an empty cell removes a mark. So the filled file has only the column and the rows of the entered marks.
 */
import { foldName } from '../../../shared/core/text/names.ts';
import { formatNames, isLibrary, isZipName } from '../submissions/file-names.ts';
import { matchOneRow, type Sheet } from './sheet.ts';
import { cellOf, parseNumber, type Refuse, type Row, refuseLongRows } from './table.ts';

const withoutId = (title: string): string => title.replace(/ \(\d+\)$/, '');

/** Returns `undefined` if the rows are not from Canvas. */
export function readCanvasSheet(rows: readonly Row[], title: string | undefined, refuse: Refuse): Sheet | undefined {
  const header = rows.find((row) => /^(?:Student|LastName)$/.test(cellOf(row, 0)));
  if (header === undefined) return undefined;
  const titles = header.cells.map((cell) => cell.trim());
  const missing = ['ID', 'Section'].find((each) => !titles.includes(each));
  if (missing !== undefined) refuse(`line ${header.line} has no title ${missing}. Give the file as Canvas exports it`);
  const idColumn = titles.indexOf('ID');
  const sectionColumn = titles.indexOf('Section');
  const body = rows.filter(({ line }) => line > header.line);
  refuseLongRows(header, body, refuse);
  const points =
    body.find((row) => cellOf(row, 0) === 'Points Possible') ??
    refuse(`no row Points Possible follows line ${header.line}. Give the file as Canvas exports it`);

  const assignments = titles.filter(
    (each, index) => index > sectionColumn && withoutId(each) !== each && /^$|\d/.test(cellOf(points, index)),
  );
  const [chosen, second] = assignments.filter(
    (each) => title === undefined || [each, withoutId(each)].map(foldName).includes(foldName(title)),
  );
  if (chosen === undefined || second !== undefined)
    refuse(
      assignments.length === 0
        ? `line ${header.line} has no assignment. Publish the assignment in Canvas, and export the file again`
        : `choose the assignment with --column, as in --column "${chosen ?? assignments[0]}". It has ${formatNames(assignments, 50)}`,
    );
  const column = titles.indexOf(chosen);
  const maximum = cellOf(points, column);
  if (!(parseNumber(maximum) > 0))
    refuse(
      `the assignment has no points: line ${points.line} has "${maximum}" for ${chosen}. Give it points in Canvas, and export the file again`,
    );
  const students = body.filter((row) => /^\d+$/.test(cellOf(row, idColumn)));
  if (students.length === 0)
    refuse(
      `no row has a whole number in the column ID: line ${body.at(-1)?.line} has "${cellOf(body.at(-1), idColumn)}"`,
    );
  const byId = Map.groupBy(students, (row) => cellOf(row, idColumn));
  return {
    platform: 'Canvas',
    header,
    students,
    column,
    written: [...titles.keys()].filter((index) => index <= Math.max(idColumn, sectionColumn) || index === column),
    idColumn,
    fixedRows: [header, points],
    maximum,
    findRows: ({ id }) => matchOneRow(byId.get(id)),
    // Canvas takes the first two numbers of the name as the user and a submitted file, and shows the report under the
    // name of that file. So the report of a zip file is a zip file.
    nameReport({ name, id, fileIds = new Map() }) {
      function rank(file: string): number {
        if (/\.(?:pdf|docx?|odt|png|jpe?g)$/i.test(file)) return 3;
        if (isZipName(file)) return 2;
        return isLibrary(file) ? 1 : 0;
      }
      const [file] = [...fileIds.keys()].toSorted((a, b) => rank(a) - rank(b));
      if (file === undefined) return undefined;
      const stem = `${name.replaceAll('_', '').replace(/^\d*$/, 'group$&')}_${id}_${fileIds.get(file)}_feedback`;
      return `${stem}.${isZipName(file) ? 'zip' : 'txt'}`;
    },
  };
}
