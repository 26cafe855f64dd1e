/**
 * What Moodle and Canvas do with an upload, written from the rules in their source. It uses no code of Lockstep.
 *
 *     moodle/moodle            mod/assign/feedback/offline/importgradeslib.php and locallib.php,
 *                              mod/assign/feedback/file/importziplib.php
 *     instructure/canvas-lms   lib/gradebook_importer.rb, ui/features/gradebook_uploads/jquery/process_gradebook_upload.js,
 *                              process_bulk_update of a submission, and grade_student and
 *                              infer_comment_context_from_filename of an assignment
 */
import { unzipSync } from 'fflate';

/** Strict, as both platforms are: a quote may only enclose a field, and all rows have the same length. */
export function readCsv(text: string, separator: string): readonly (readonly string[])[] {
  const rows = [['']];
  let isQuoted = false;
  for (let i = text.startsWith('\uFEFF') ? 1 : 0; i < text.length; i++) {
    const row = rows.at(-1);
    if (text[i] === '"') {
      if (isQuoted && text[i + 1] === '"') row[row.length - 1] += text[i++];
      else if (isQuoted || row.at(-1) === '') isQuoted = !isQuoted;
      else throw new Error(`a quote inside a field of row ${rows.length}`);
    } else if (!isQuoted && text[i] === separator) row.push('');
    else if (!isQuoted && text[i] === '\n') rows.push(['']);
    else row[row.length - 1] += text[i];
  }
  if (rows.at(-1).join() === '') rows.pop();
  if (rows.some(({ length }) => length !== rows[0].length)) throw new Error('the rows differ in length');
  return rows;
}

export interface MoodleLanguage {
  readonly identifier: string;
  readonly grade: string;
  readonly modified: string;
  /** What stands before the number of a participant. */
  readonly participant: string;
  readonly decimalMark: string;
}

/** Returns the grade of each participant. An empty grade, and one beyond the maximum, are skipped. */
export function importMoodleGrades(csv: string, language: MoodleLanguage, maximum: number, separator = ',') {
  const [header, ...rows] = readCsv(csv, separator);
  const [id, grade, modified] = [language.identifier, language.grade, language.modified].map((title) =>
    header.indexOf(title),
  );
  if (Math.min(id, grade, modified) < 0) throw new Error('invalid worksheet');
  const grades = rows
    .filter((row) => row[grade] !== '')
    .map((row) => [row[id].slice(language.participant.length), Number(row[grade].replace(language.decimalMark, '.'))]);
  return Object.fromEntries(grades.filter(([, value]) => value >= 0 && value <= maximum));
}

/** Returns the id, the name of the file and its contents. In a group assignment, Moodle reads the id as a group's. */
export function importMoodleFeedback(zip: Uint8Array) {
  return Object.entries(unzipSync(zip)).flatMap(([name, bytes]) => {
    const [, id, type, plugin, ...file] = name.split('_');
    const isValid = !/^[.~]|\//.test(name) && /^\d+$/.test(id) && type === 'assignsubmission' && plugin === 'file';
    return isValid ? [[id, file.join('_'), Buffer.from(bytes).toString()]] : [];
  });
}

/** By the id of the assignment and of the user. */
type CanvasGrades = Record<string, Record<string, string>>;

/**
 * Returns the grades after the import. Canvas posts each cell that differs from the grade at the time of the upload, in
 * every assignment's column, and an empty cell removes the grade. `groups` has the users who share one grade.
 */
export function importCanvasGrades(
  csv: string,
  before: CanvasGrades = {},
  groups: readonly (readonly string[])[] = [],
) {
  const [line] = csv.split('\n');
  const [header, ...rows] = readCsv(csv, line.split(';').length > line.split(',').length ? ';' : ',');
  const id = header[0] === 'LastName' ? 2 : 1;
  const hasNames = id === 2 ? header[1] === 'FirstName' : header[0].includes('Student');
  let section = id + 1;
  while (/SIS User ID|SIS Login ID|Integration ID|Root Account/.test(header[section])) section += 1;
  if (header.length < id + 3 || !hasNames || !header[id].includes('ID') || header[section] !== 'Section')
    throw new Error('invalid header row');
  const students = rows.filter(
    (row) => !row[0].includes('Points Possible') && !row.every((cell) => /^(?:Muted|Manual Posting.*)?$/.test(cell)),
  );
  const after = structuredClone(before);
  for (const [index, title] of header.entries()) {
    if (index <= section || /(?:Current|Final) (?:Score|Points|Grade)/.test(title)) continue;
    const assignment = / \((\d+)\)$/.exec(title)?.[1] ?? `a new assignment ${title}`;
    after[assignment] ??= {};
    const grades = after[assignment];
    const cells = students.map((row) => [row[id], row[index].trim().replace(',', '.')]).toSorted(([a], [b]) => a - b);
    if (cells.every(([user, cell]) => cell === (grades[user] ?? ''))) continue;
    // The page compares an unquoted empty cell, which is nil, with an empty string. So it always posts such a cell.
    for (const [user, cell] of cells.filter(([user, cell]) => cell !== grades[user]))
      for (const member of (cell !== 'EX' && groups.find((group) => group.includes(user))) || [user]) {
        if (member !== user && grades[member] === 'EX') continue;
        if (cell === '') delete grades[member];
        else grades[member] = cell;
      }
  }
  return after;
}

/**
 * `files` has the user and the name of each submitted file by its id. Returns the user, the name under which the user
 * sees the comment's file, and its contents.
 */
export function importCanvasFeedback(zip: Uint8Array, files: Readonly<Record<string, readonly [string, string]>>) {
  return Object.entries(unzipSync(zip)).flatMap(([name, bytes]) => {
    const parts = name.split('_');
    const [user, id] = parts.filter((part) => /^\d+$/.test(part));
    const isValid = !parts.at(-1).startsWith('link') && !name.startsWith('._') && files[id]?.[0] === user;
    return isValid ? [[user, files[id][1], Buffer.from(bytes)]] : [];
  });
}
