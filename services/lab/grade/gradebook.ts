/**
 * Fills in the scores in Moodle's grading worksheet or Canvas' gradebook, and names the reports for the platform's
 * upload of feedback. Everything else in the file keeps its language and its form, because the importers compare it.
 */
import { isUtf8 } from 'node:buffer';
import { foldName } from '../../../shared/names.ts';
import { usageFailure } from '../failure.ts';
import { formatNames, isLibrary, isZipName } from './file-names.ts';
import type { Author, Submission } from './platforms.ts';

type Row = readonly string[];

/** What differs between the platforms. */
interface Sheet {
  readonly platform: 'Moodle' | 'Canvas';
  /** With the header. */
  readonly rows: readonly Row[];
  /** The index of the grades. */
  readonly column: number;
  /** The most points, as the file writes them. */
  readonly maximum: string;
  /** A group has a row for each member. */
  findRows(author: Author): readonly Row[];
  /** The files for the upload of feedback, by their names. */
  packReport(author: Author, row: Row, report: Uint8Array): Files;
}

type Files = Readonly<Record<string, Uint8Array>>;

export interface Mark {
  readonly submission: Submission;
  /** The score as a part of the highest score. */
  readonly share: number;
  readonly report: string;
}

export interface Gradebook {
  readonly platform: Sheet['platform'];
  readonly maximum: number;
  /** Sentences about the submissions whose score or report cannot go back. */
  readonly problems: readonly string[];
  fill(marks: readonly Mark[]): { readonly csv: string; readonly zip: Uint8Array; readonly filledRows: number };
}

/** `column` is the title of the grades, if the lecturer has given it. Throws if the file cannot take the scores. */
export async function readGradebook(
  bytes: Buffer,
  path: string,
  column: string | undefined,
  submissions: readonly Submission[],
): Promise<Gradebook> {
  const refuse = (reason: string): never => {
    throw usageFailure(`${path} cannot be filled in: ${reason}.`);
  };
  if (!isUtf8(bytes)) refuse('it is not CSV in UTF-8. Give the file as the platform exports it');
  const { zipSync } = await import('fflate');
  const [, mark = '', text = ''] = /^(\uFEFF?)(.*)$/s.exec(bytes.toString()) ?? [];
  const separator = /[,;\t]/.exec(text)?.[0] ?? ',';
  const table = parseCsv(text, separator);
  const sheet = /^(?:Student|LastName)$/.test(table[0]?.[0] ?? '')
    ? readCanvasSheet(table, column, refuse, zipSync)
    : readMoodleSheet(table, column, refuse);
  const { platform } = sheet;
  const maximum = parseNumber(sheet.maximum);
  if (!(maximum > 0)) refuse(`the assignment has no points. Give it points in ${platform}, and export the file again`);

  const problems: string[] = [];
  const rowsBySubmission = new Map<Submission, readonly Row[]>();
  const taken = new Set<Row>();
  for (const submission of submissions) {
    const { name, author } = submission;
    const rows = author && submission.platform === platform ? sheet.findRows(author) : [];
    // Canvas writes EX for an excused student, and N/A for one who cannot get a grade.
    const fixed = rows.map((row) => row[sheet.column] ?? '').find((cell) => /^(?:EX|N\/A)$/i.test(cell));
    if (rows.length === 0 || rows.some((row) => taken.has(row)))
      problems.push(`${name} has no row of its own in ${path}. Enter its score by hand.`);
    else if (fixed !== undefined) problems.push(`${name} has the grade ${fixed} in ${path}, which was kept.`);
    else {
      for (const row of rows) taken.add(row);
      rowsBySubmission.set(submission, rows);
    }
  }
  if (taken.size === 0)
    refuse(`none of its rows can take a score. Export it and the submissions from one assignment in ${platform}`);

  function fill(marks: readonly Mark[]): ReturnType<Gradebook['fill']> {
    const grades = new Map<Row, string>();
    const files: Record<string, Uint8Array> = {};
    for (const { submission, share, report } of marks)
      for (const row of rowsBySubmission.get(submission) ?? []) {
        const grade = `${Math.min(maximum, Math.round(share * maximum * 100) / 100)}`;
        grades.set(row, sheet.maximum.includes(',') ? grade.replace('.', ',') : grade);
        if (submission.author) Object.assign(files, sheet.packReport(submission.author, row, Buffer.from(report)));
      }
    const quote = (cell: string): string =>
      cell.includes(separator) || /["\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
    const lines = sheet.rows.map((row) =>
      row.map((cell, index) => quote((index === sheet.column && grades.get(row)) || cell)).join(separator),
    );
    return { csv: `${mark}${lines.join('\n')}\n`, zip: zipSync(files), filledRows: grades.size };
  }
  return { platform, maximum, problems, fill };
}

function parseCsv(text: string, separator: string): readonly Row[] {
  const field = new RegExp(`(?:"([^"]*(?:""[^"]*)*)"|([^${separator}\\r\\n]*))(${separator}|\\r\\n?|\\n|$)`, 'gy');
  const rows: string[][] = [[]];
  for (const [, quoted, plain = '', end] of text.matchAll(field)) {
    rows.at(-1)?.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end !== separator) rows.push([]);
  }
  return rows.filter((row) => row.some((cell) => cell !== ''));
}

/** The decimal mark is that of the lecturer's language. */
const parseNumber = (cell = ''): number =>
  /^\d+(?:[.,]\d+)?$/.test(cell) ? Number(cell.replace(',', '.')) : Number.NaN;

const wordsOf = (name = ''): readonly string[] =>
  name
    .normalize()
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/**
 * The titles are in the lecturer's language, so the columns are found by their contents. The first one has identifiers
 * such as `Participant 123`, and the grade comes before the maximum grade, which is the same in all rows.
 */
function readMoodleSheet(table: readonly Row[], title: string | undefined, refuse: (reason: string) => never): Sheet {
  const [header = [], ...students] = table;
  const [first] = students;
  const idOf = ([identifier = '']: Row): string | undefined => /(?<=\D)\d+$/.exec(identifier)?.[0];
  if (first === undefined || students.some((row) => idOf(row) === undefined))
    return refuse("it is neither Moodle's grading worksheet nor Canvas' gradebook");
  const isGrade = (_: string, index: number): boolean =>
    parseNumber(first[index + 1]) >= 0 &&
    students.every((row) => row[index + 1] === first[index + 1] && (!row[index] || parseNumber(row[index]) >= 0));
  const column = title === undefined ? header.findLastIndex(isGrade) : header.indexOf(title);
  if (column < 0)
    refuse(
      title === undefined
        ? 'it has no maximum grade. In Moodle, grade the assignment in points, and download the worksheet again'
        : `it has no column ${title}`,
    );
  return {
    platform: 'Moodle',
    rows: table,
    column,
    maximum: first[column + 1] ?? '',
    // The id of a group can equal that of any participant, so the name must fit too. In an anonymous assignment, the
    // name is the word of the identifier.
    findRows({ name, id }) {
      const words = wordsOf(name);
      const own = students.find((row) => idOf(row) === id);
      const ownWords = [wordsOf(own?.[0]?.replace(/\d+$/, '')).join(''), ...wordsOf(own?.[1])];
      if (
        own !== undefined &&
        ownWords.some((word) => word.length > 1 && (words.includes(word) || words.join('') === word))
      )
        return [own];
      return students.filter((row) => row.slice(2, column).some((cell) => wordsOf(cell).join('') === words.join('')));
    },
    // Moodle reads the participant from the second part of the name, and ignores the first.
    packReport: ({ name }, row, report) => ({
      [`${wordsOf(name).join(' ')}_${idOf(row)}_assignsubmission_file_feedback.txt`]: report,
    }),
  };
}

/**
 * The file has the grades of the whole course. Only the column of this assignment is written again, so that an import
 * cannot undo a later change to another one.
 */
function readCanvasSheet(
  table: readonly Row[],
  title: string | undefined,
  refuse: (reason: string) => never,
  zip: (files: Files) => Uint8Array,
): Sheet {
  const [header = []] = table;
  const [idColumn, column] = [header.indexOf('ID'), header.indexOf('Section') + 1];
  const points = table.find(([first]) => first?.trim() === 'Points Possible');
  if (idColumn < 0 || column === 0 || points === undefined)
    return refuse('it lacks the column ID or Section, or the row Points Possible. Give the file as Canvas exports it');
  const withoutId = (cell: string): string => cell.replace(/ \(\d+\)$/, '');
  const assignments = header.filter(
    (cell, index) => index >= column && withoutId(cell) !== cell && !Number.isNaN(parseNumber(points[index] || '0')),
  );
  const [chosen, second] = assignments.filter(
    (cell) => title === undefined || [cell, withoutId(cell)].map(foldName).includes(foldName(title)),
  );
  if (chosen === undefined || second !== undefined)
    return refuse(
      assignments.length === 0
        ? 'it has no assignment. Publish the assignment in Canvas, and export the file again'
        : `choose the assignment with --column, as in --column "${assignments[0]}". It has ${formatNames(assignments, 50)}`,
    );
  const index = header.indexOf(chosen);
  const rows = table.map((row) => [...row.slice(0, column), row[index] ?? '']);
  return {
    platform: 'Canvas',
    rows,
    column,
    maximum: points[index] ?? '',
    findRows: ({ id }) => rows.filter((row) => row[idColumn] === id),
    // Canvas takes the first two numbers of the name as the user and a submitted file, and shows the report under the
    // name of that file. So the report of a zip file is a zip file.
    packReport({ name, id, fileIds = new Map() }, _, report) {
      const rank = (file: string): number =>
        /\.(?:pdf|docx?|odt|png|jpe?g)$/i.test(file) ? 3 : isZipName(file) ? 2 : isLibrary(file) ? 1 : 0;
      const [file] = [...fileIds.keys()].toSorted((a, b) => rank(a) - rank(b));
      if (file === undefined) return {};
      const stem = `${name.replaceAll('_', '').replace(/^\d*$/, 'group$&')}_${id}_${fileIds.get(file)}_feedback`;
      return isZipName(file) ? { [`${stem}.zip`]: zip({ 'feedback.txt': report }) } : { [`${stem}.txt`]: report };
    },
  };
}
