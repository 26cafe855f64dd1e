/** Moodle's grading worksheet. Its titles are in the lecturer's language, so the columns are found by their contents. */
import { foldName } from '../../../shared/core/text/names.ts';
import { formatAll } from '../../../shared/core/text/plural.ts';
import { formatNames } from '../submissions/file-names.ts';
import type { Author } from '../submissions/platforms.ts';
import { type Match, matchOneRow, type Sheet } from './sheet.ts';
import { cellOf, countFilled, parseNumber, type Refuse, type Row, refuseLongRows } from './table.ts';

interface Worksheet {
  readonly header: Row;
  readonly students: readonly Row[];
  readonly refuse: Refuse;
}

/** The first cell of a student is an identifier such as `Participant 123`. */
const idOf = (row: Row): string | undefined => /^\D+(\d+)$/.exec(cellOf(row, 0))?.[1];
const labelOf = (row: Row): string => wordsOf(cellOf(row, 0).replaceAll(/\d/g, '')).join('');

const wordsOf = (name: string): readonly string[] =>
  name
    .normalize()
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** A name without the characters that Moodle or Windows removes from the name of a file, or replaces. */
const toFileName = (name: string): string =>
  name
    .normalize()
    .replaceAll(/amp;|[&<>"`|':\\/]/g, '')
    .replaceAll(/[\s_?*]+/g, ' ')
    .trim();

/** Returns all items with the highest score. */
function findBest<T>(items: Iterable<T>, scoreOf: (item: T) => number): readonly T[] {
  const byScore = Map.groupBy(items, scoreOf);
  return byScore.get(Math.max(...byScore.keys())) ?? [];
}

const findTitles = (header: Row, title: string): readonly number[] =>
  [...header.cells.keys()].filter((index) => foldName(cellOf(header, index)) === foldName(title));

const nameColumns = (header: Row, columns: readonly number[]): string =>
  `the columns ${formatAll(columns.map((index) => `"${cellOf(header, index)}"`))} of line ${header.line}`;

/** Returns `undefined` if the rows are not from Moodle. */
export function readMoodleSheet(
  rows: readonly Row[],
  title: string | undefined,
  refuse: Refuse,
  authors: readonly Author[],
): Sheet | undefined {
  // A title such as `Lab 6` looks like an identifier too.
  const numbered = rows.slice(1).filter((row) => idOf(row) !== undefined && countFilled(row) > 1);
  const students = findBest(Map.groupBy(numbered, labelOf).values(), ({ length }) => length).at(-1) ?? [];
  const [header] = findBest(
    rows.filter(({ line }) => line < (students[0]?.line ?? 0)),
    countFilled,
  );
  if (header === undefined) return undefined;
  if (idOf(header) !== undefined) refuse(`there is no row of titles above line ${header.line}`);
  refuseLongRows(header, rows.slice(rows.indexOf(header)), refuse);
  const sheet = { header, students, refuse };
  const { column, maximum } = findMarks(sheet, title);
  return {
    platform: 'Moodle',
    header,
    students,
    column,
    written: [...header.cells.keys()],
    idColumn: 0,
    // The importer expects the titles in the first line.
    fixedRows: rows.slice(rows.indexOf(header)),
    maximum,
    findRows: createMatcher(sheet, column, authors),
    // Moodle reads the participant or the group from the second part of the name. The default group has no id.
    nameReport: ({ name, id }) =>
      id === '' ? undefined : `${wordsOf(name).join(' ')}_${id}_assignsubmission_file_feedback.txt`,
  };
}

/** The marks come before the maximum, which is the same number in all rows. English titles name both columns. */
function findMarks(
  { header, students, refuse }: Worksheet,
  title: string | undefined,
): Pick<Sheet, 'column' | 'maximum'> {
  const columns = [...header.cells.keys()];
  const grades = findTitles(header, 'Grade');
  const [titledMaximum] = findTitles(header, 'Maximum grade');
  const maximumColumnOf = (column: number): number => (grades.includes(column) && titledMaximum) || column + 1;

  /** `odd` is the first row without the maximum that most rows have. */
  function readMaximum(column: number): { readonly maximum: string; readonly odd: Row | undefined } {
    const numberIn = (row: Row | undefined): number => parseNumber(cellOf(row, maximumColumnOf(column)));
    const usual = findBest(Map.groupBy(students, numberIn).values(), ({ length }) => length)[0]?.[0];
    const odd = students.find((row) => numberIn(row) !== numberIn(usual) || numberIn(row) === 0);
    return { maximum: cellOf(usual, maximumColumnOf(column)), odd };
  }

  function findCandidates(): readonly number[] {
    if (grades.length > 0 && titledMaximum !== undefined) return grades;
    const titled = [...grades, titledMaximum];
    const beforeNumbers = columns.filter(
      (column) =>
        !titled.includes(column) && !titled.includes(column + 1) && parseNumber(readMaximum(column).maximum) > 0,
    );
    const hasMarks = (column: number): boolean => students.some((row) => /^[\d.,]*$/.test(cellOf(row, column)));
    // Without an English title, a column that has only texts such as `absent` may be the right one too.
    const possible = grades.length > 0 ? beforeNumbers.filter(hasMarks) : beforeNumbers;
    const fitting = [...grades, ...possible.filter((column) => !readMaximum(column).odd)];
    // The last choice cannot be filled. It only lets the message name the line that is wrong.
    return fitting.length > 0 ? fitting : beforeNumbers.filter(hasMarks).slice(-1);
  }

  const candidates = title === undefined ? findCandidates() : findTitles(header, title);
  const [column, second] = candidates;
  const advice = 'In Moodle, grade the assignment in points, and download the worksheet again';
  if (column === undefined)
    return refuse(
      title === undefined
        ? `it has no maximum grade after a column of marks in line ${students[0]?.line}. ${advice}. Or name the column with --column`
        : `it has no column ${title}. Line ${header.line} has ${formatNames(header.cells, 50)}`,
    );
  if (second !== undefined) {
    const first = cellOf(header, column);
    const remedy = findTitles(header, first).length > 1 ? 'Rename one' : `Choose one, as in --column "${first}"`;
    refuse(`${nameColumns(header, candidates)} could each take the marks. ${remedy}`);
  }
  const { maximum, odd } = readMaximum(column);
  if (odd !== undefined) {
    const found = `line ${odd.line} has "${cellOf(odd, maximumColumnOf(column))}"`;
    refuse(
      parseNumber(maximum) > 0
        ? `${found} as the maximum grade, but other lines have ${maximum}`
        : `it has no maximum grade for "${cellOf(header, column)}": ${found} in its place. ${advice}`,
    );
  }
  return { column, maximum };
}

/**
 * All submissions of an assignment are from students, or all are from groups. The worksheet lacks the id of a group,
 * which can equal that of any student. So a group is found by its whole name, in a column before the marks.
 */
function createMatcher(
  { header, students, refuse }: Worksheet,
  marksColumn: number,
  authors: readonly Author[],
): Sheet['findRows'] {
  const byId = Map.groupBy(students, idOf);
  const byText = header.cells
    .slice(0, marksColumn)
    .map((_, column) => Map.groupBy(students, (row) => toFileName(cellOf(row, column))));
  const findNamed = ({ name }: Author, column: number): readonly Row[] =>
    (toFileName(name) && byText[column]?.get(toFileName(name))) || [];
  const countNamed = (column: number): number =>
    authors.filter((author) => findNamed(author, column).length > 0).length;
  const countOwn = (column: number): number =>
    authors.filter((author) => findNamed(author, column).some((row) => idOf(row) === author.id)).length;
  // A lecturer may insert columns before the names. The last column before the marks is the status or the group.
  const movedNames = byText
    .slice(0, -1)
    .findIndex(({ size }, column) => size > students.length / 2 && countOwn(column) > authors.length / 2);
  const nameColumn = findTitles(header, 'Full name')[0] ?? Math.max(1, movedNames);
  const groupColumns = findBest([...byText.keys()].slice(nameColumn + 1), countNamed).filter(
    (column) => countNamed(column) > countOwn(nameColumn),
  );
  const [groupColumn, second] = groupColumns;
  if (second !== undefined)
    refuse(
      `${nameColumns(header, groupColumns)} each have the names of the groups. Remove the one that is not Moodle's column of groups`,
    );

  function matchGroup(author: Author, column: number): Match {
    const rows = findNamed(author, column);
    const lost = authors.find(
      (other) => parseNumber(other.name) === parseNumber(author.name) && findNamed(other, column).length === 0,
    );
    if (lost !== undefined && rows.length > 0)
      return {
        doubt: `a spreadsheet may have changed the group ${lost.name} into ${author.name}`,
      };
    const names = [...new Set(rows.map((row) => `"${cellOf(row, column)}"`))];
    return names.length > 1 ? { doubt: `its name fits the groups ${formatAll(names)}` } : { rows };
  }

  /** The id decides. The name only guards against the worksheet of another assignment: it may be in another format. */
  function matchStudent({ name, id }: Author): Match {
    const [row, other] = byId.get(id) ?? [];
    if (row === undefined || other !== undefined) return matchOneRow(byId.get(id));
    const words = wordsOf(name);
    const listed = cellOf(row, nameColumn);
    // In an anonymous assignment, the name is the word of the identifier.
    const fits =
      [labelOf(row), wordsOf(listed).join('')].includes(words.join('')) ||
      wordsOf(listed).some((word) => !/^[a-z\d]$/.test(word) && words.includes(word));
    return fits ? { rows: [row] } : { doubt: `its id is in line ${row.line}, but the name there is "${listed}"` };
  }

  return groupColumn === undefined ? matchStudent : (author) => matchGroup(author, groupColumn);
}
