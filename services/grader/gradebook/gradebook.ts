/**
 * Enters the scores in Moodle's grading worksheet or Canvas' gradebook. A mark is written only if its row and its column
 * are certain, and its cell is empty. All other cells keep their language and their form, because the importers
 * compare them. Only a name that looks like a formula is changed.
 */
import { printable } from '../../../shared/core/text/printable.ts';
import { type Files, writeZip } from '../../../shared/formats/zip.ts';
import { endSentence } from '../../../shared/teaching/assignments/failure.ts';
import { usageFailure } from '../../common/cli/failure.ts';
import { isZipName } from '../submissions/file-names.ts';
import type { Submission } from '../submissions/platforms.ts';
import { readCanvasSheet } from './canvas-sheet.ts';
import { type ListMarks, readRows } from './earlier-run.ts';
import { readMoodleSheet } from './moodle-sheet.ts';
import { copyCell, type Match, type Sheet } from './sheet.ts';
import {
  cellOf,
  countFilled,
  formatTable,
  parseNumber,
  type Refuse,
  type Row,
  readTable,
  type Table,
} from './table.ts';

/** `share` is the score as a part of the highest score. `whyNoMark` is a clause. */
export type Score = { readonly share: number } | { readonly whyNoMark: string };
export type Mark = { readonly submission: Submission; readonly report: string } & Score;

export interface GradebookOptions {
  /** The title of the marks. */
  readonly column?: string | undefined;
  /** Whether a score replaces another mark. */
  readonly replace?: boolean | undefined;
}

export interface Filled {
  readonly csv: string;
  readonly reports: Files;
  /** Each student of the gradebook is in one of these counts. */
  readonly counts: Readonly<Record<'entered' | 'kept' | 'empty', number>>;
  /** Those of `csv` and of the gradebook, as `listMarks` gives them. */
  readonly marks: readonly string[];
  /** Sentences about the scores that were not entered. */
  readonly problems: readonly string[];
  /** Other sentences for the lecturer. */
  readonly notices: readonly string[];
}

export interface Gradebook {
  readonly platform: Sheet['platform'];
  readonly title: string;
  /** The separator of the gradebook and of the filled file. */
  readonly separator: string;
  readonly maximum: number;
  /** Reads the filled file of any run. */
  readonly listMarks: ListMarks;
  fill(marks: readonly Mark[]): Promise<Filled>;
}

/** Canvas writes EX for an excused student, and N/A for one who cannot get a mark. */
const isExempt = (cell: string): boolean => /^(?:EX|N\/A)$/i.test(cell);

/** Throws if the file cannot take the scores. */
export function readGradebook(
  bytes: Buffer,
  path: string,
  options: GradebookOptions,
  submissions: readonly Submission[],
): Gradebook {
  const refuse: Refuse = (reason) => {
    throw usageFailure(printable(`${path} cannot be filled in: ${reason}.`));
  };
  const table = readTable(bytes, refuse);
  const authors = submissions.flatMap(({ author }) => author ?? []);
  const sheet =
    readCanvasSheet(table.rows, options.column, refuse) ??
    readMoodleSheet(table.rows, options.column, refuse, authors) ??
    refuse(explainUnknownTable(table));
  const { platform, header, students, column } = sheet;
  const maximum = parseNumber(sheet.maximum);
  const decimalMark = findDecimalMark(table, sheet);
  const { rowsOf, unmatched } = matchSubmissions(sheet, submissions, path);
  if (rowsOf.size === 0)
    refuse(
      `none of its rows can take a score. ${unmatched[0]} Export it and the submissions from one assignment in ${platform}`,
    );

  function listMarksIn(rows: readonly Row[], markColumn: number): readonly string[] {
    const marked = rows.filter((row) => /\d$/.test(cellOf(row, sheet.idColumn)) && cellOf(row, markColumn) !== '');
    const title = cellOf(rows[0], markColumn);
    return marked.map((row) => `${title} ${cellOf(row, sheet.idColumn)} ${parseNumber(cellOf(row, markColumn))}`);
  }
  function listMarks(filled: Uint8Array): readonly string[] {
    const rows = readRows(filled);
    const markColumn = sheet.written.indexOf(column);
    return cellOf(rows[0], markColumn) === cellOf(header, column) ? listMarksIn(rows, markColumn) : ['another column'];
  }

  async function fill(marks: readonly Mark[]): Promise<Filled> {
    const entered = new Map<Row, string>();
    const reports: Record<string, Uint8Array> = {};
    const problems = unmatched.map((sentence) => `${sentence} Enter its score in ${platform}.`);
    const notices: string[] = [];
    let canReplace = false;

    /** Returns whether the cell now agrees with the report. */
    function enter(row: Row, mark: Mark): boolean {
      const { name } = mark.submission;
      const old = cellOf(row, column);
      const place = `line ${row.line} of ${path}`;
      if ('whyNoMark' in mark) {
        const result = old === '' ? 'stays empty' : `keeps the grade ${old}`;
        problems.push(endSentence(`${name} gets no mark, so ${place} ${result}: ${mark.whyNoMark}`));
        return old === '';
      }
      const points = Math.min(maximum, Math.round(mark.share * maximum * 100) / 100);
      const score = `${points}`.replace('.', decimalMark);
      if (parseNumber(old) === points) return true;
      if (old !== '' && (!options.replace || isExempt(old))) {
        problems.push(`${name} has the grade ${old} in ${place}, which was kept. Its new score is ${score}.`);
        canReplace ||= !isExempt(old);
        return false;
      }
      if (old !== '') notices.push(`${name} had the grade ${old} in ${place}, which was replaced with ${score}.`);
      entered.set(row, score);
      return true;
    }

    for (const mark of marks) {
      const { name, author } = mark.submission;
      const agreements = (rowsOf.get(mark.submission) ?? []).map((row) => enter(row, mark));
      if (author === undefined || !agreements.includes(true)) continue;
      const file = sheet.nameReport(author);
      if (file === undefined)
        notices.push(
          `${name} gets no report, because its name lacks an id that ${platform} needs. --reports writes it to a folder.`,
        );
      else reports[file] = await packReport(file, mark.report);
    }
    if (canReplace)
      problems.push(
        `To enter one new score, clear its cell in ${path}, and grade again. --replace replaces all these grades, also those that you gave by hand.`,
      );
    const fixedRows = new Set(sheet.fixedRows);
    const rows = table.rows.filter((row) => fixedRows.has(row) || entered.has(row));
    const cells = rows.map((row) =>
      sheet.written.map((index) => (index === column && entered.get(row)) || copyCell(sheet, row, index)),
    );
    const empty = students.filter((row) => !entered.has(row) && cellOf(row, column) === '').length;
    const counts = { entered: entered.size, kept: students.length - entered.size - empty, empty };
    const csv = formatTable(table, cells);
    const allMarks = [...listMarks(Buffer.from(csv)), ...listMarksIn([header, ...students], column)];
    return { csv, reports, counts, marks: allMarks, problems, notices };
  }
  return { platform, title: cellOf(header, column), separator: table.separator, maximum, listMarks, fill };
}

/** The content of the file `name`. Canvas gets a report in a zip file of its own, if the student has submitted one. */
const packReport = async (name: string, report: string): Promise<Uint8Array> =>
  isZipName(name) ? writeZip({ 'feedback.txt': Buffer.from(report) }) : Buffer.from(report);

function explainUnknownTable({ rows }: Table): string {
  const first = rows.find((row) => countFilled(row) > 1) ?? rows[0];
  if (first === undefined) return 'it is empty';
  return (
    `it is neither Moodle's grading worksheet nor Canvas' gradebook. Line ${first.line} starts with "${cellOf(first, 0).slice(0, 40)}", ` +
    'where Canvas has "Student", and no later line starts with an identifier of Moodle such as "Participant 123"'
  );
}

/** A spreadsheet saves `10,00` as `10`. It separates cells with semicolons where the comma is the decimal mark. */
function findDecimalMark({ separator }: Table, { maximum, students, column }: Sheet): string {
  const example = [maximum, ...students.map((row) => cellOf(row, column))].find((cell) => /^\d+[.,]\d+$/.test(cell));
  return example?.replaceAll(/\d/g, '') ?? (separator === ';' ? ',' : '.');
}

/** A row that two submissions claim goes to neither. `unmatched` has a sentence for each submission without rows. */
function matchSubmissions(
  sheet: Sheet,
  submissions: readonly Submission[],
  path: string,
): { readonly rowsOf: ReadonlyMap<Submission, readonly Row[]>; readonly unmatched: readonly string[] } {
  const claims = submissions.map((submission) => {
    const { author, platform } = submission;
    const match: Match = author && platform === sheet.platform ? sheet.findRows(author) : { rows: [] };
    return { submission, rows: [], doubt: undefined, ...match };
  });
  // The rows of two submissions are either the same or apart.
  const byRow = Map.groupBy(claims, ({ rows }) => rows[0]);
  const rowsOf = new Map<Submission, readonly Row[]>();
  const unmatched: string[] = [];
  for (const { submission, rows, doubt } of claims) {
    const [row] = rows;
    const rival = row && byRow.get(row)?.find((other) => other.submission !== submission);
    const cause = rival ? `${rival.submission.name} also fits line ${row.line}` : doubt;
    if (row !== undefined && cause === undefined) rowsOf.set(submission, rows);
    else unmatched.push(`${submission.name} has no row of its own in ${path}${cause ? `: ${cause}` : ''}.`);
  }
  return { rowsOf, unmatched };
}
