/** Reads a student's work from the sheet's zip file, or from a download of the Code view. */
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { mainFileName } from '../../../../shared/teaching/assignments/folder/fields.ts';
import { programNameOf } from '../../../starter/languages.ts';
import { type ProgramKey, parseProgramKey } from '../../../starter/program-key.ts';
import { type ListedText, listNames, readWorkList } from '../../../starter/saved-work.ts';
import { openFolder } from '../assignment/opened.ts';
import { decodeAssignment, encodeAssignment } from '../assignment/url.ts';
import { languages, type SourceFile } from '../program-runner/messages.ts';
import { assignmentFolder } from '../programs/archive.ts';
import { type AssignmentLink, toEntries } from '../programs/entries.ts';
import { packagedNames, starterProgram } from '../programs/starter-files.ts';
import { areNumbers, pickNumbers } from './remembered.ts';
import { type Allowance, createAllowance, openZip, Refusal, type Unpacked, type ZipFiles } from './unzip.ts';
import { forEditor, isFromMacos, isWorthNaming, openWorkFolder, type WorkFolder } from './work-folder.ts';
import type { FileProblem, SavedWork, WorkProgram } from './zip-writer.ts';

export interface RefusedWork extends Pick<SavedWork, 'problems'> {
  /** A clause that names the cause. */
  readonly refusal: string;
}

/** Drive and Moodle put a download into a zip file of their own. */
const maxZipDepth = 3;

const fileNameOf = ({ name, language }: ProgramKey): string => programNameOf(name, language);
const assignmentFile = `${assignmentFolder}/${mainFileName}`;
const packaged: readonly ProgramKey[] = packagedNames.flatMap((name) =>
  languages.map((language) => ({ assignment: name, name, language })),
);

/** A zip file that was unpacked and packed again often has the work in a folder. */
function findFolder(files: ZipFiles): string | undefined {
  const names = [...listNames, assignmentFile, ...packaged.map(fileNameOf)];
  const paths = [...files.keys()].filter((path) => !isFromMacos(path));
  const all = paths.flatMap((path) =>
    names.filter((name) => `/${path}`.endsWith(`/${name}`)).map((name) => path.slice(0, -name.length)),
  );
  const outermost: string[] = [];
  for (const folder of all.toSorted()) {
    const last = outermost.at(-1);
    if (last === undefined || !folder.startsWith(last)) outermost.push(folder);
  }
  const withList = outermost.filter((folder) => listNames.some((name) => files.has(folder + name)));
  const found = withList.length > 0 ? withList : outermost;
  if (found.length > 1) throw new Refusal(`it has work in several folders, such as ${formatAll(found.slice(0, 2))}`);
  return found[0];
}

async function readPrograms(
  folder: WorkFolder,
  programs: readonly ProgramKey[],
  nameOf: (program: ProgramKey) => string,
): Promise<readonly WorkProgram[]> {
  const found: WorkProgram[] = [];
  for (const program of programs) {
    const fileName = nameOf(program);
    const text = folder.has(fileName) ? await folder.readText(fileName) : undefined;
    const key = `${program.assignment}.${program.language}`;
    if (text !== undefined)
      found.push({ ...program, key, fileName, text: forEditor(text), otherTexts: [], isChosen: true });
  }
  return found;
}

/** A program's key depends on all of its assignment, so no program can be opened without that. */
async function readOwnAssignment(folder: WorkFolder): Promise<SavedWork> {
  const files = new Map<string, Unpacked | undefined>();
  for (const name of folder.names.filter((each) => each.startsWith(`${assignmentFolder}/`)))
    files.set(name, await folder.unpack(name));
  const result = openFolder({ get: (file) => files.get(`${assignmentFolder}/${file}`) });
  if (!result.ok) throw new Refusal(`its assignment has a mistake (${result.error.split('\n')[0]})`);
  const { assignment, key } = result.opened;
  const { name } = assignment;
  const value = await encodeAssignment(result.opened);
  const programs = languages.map((language) => ({ assignment: key, name, language }));
  return {
    numbers: {},
    programs: await readPrograms(folder, programs, ({ language }) => starterProgram(assignment, language).main.name),
    assignments: value === undefined ? [] : [{ name, value }],
  };
}

/** The student may have added a file that is named after an assignment. Such files also open if the list does not. */
async function readList(folder: WorkFolder, name: string): Promise<SavedWork> {
  const listText = await folder.readText(name);
  const list = readWorkList(name, listText ?? '');
  if (list.problem === 'later-version')
    throw new Refusal('it was saved by a newer version of Lockstep, which you need to open it');
  if (listText !== undefined && (list.problem === 'damaged' || !areNumbers(list.tasks))) folder.noteDamage(name);
  const used = new Set<string>();
  async function readText({ path, text }: ListedText): Promise<string | undefined> {
    if (text === undefined) used.add(path);
    const found = text ?? (await folder.readText(path));
    return found && forEditor(found);
  }
  const listed: WorkProgram[] = [];
  for (const { key = '', fileName, main, otherTexts, isChosen } of list.programs) {
    const program = parseProgramKey(key);
    if (program === undefined) {
      folder.noteDamage(name);
      continue;
    }
    const text = main && (await readText(main));
    const others: (string | undefined)[] = [];
    for (const other of otherTexts) others.push(await readText(other));
    listed.push({
      ...program,
      key,
      fileName,
      text,
      otherTexts: others.filter((other) => other !== undefined),
      isChosen,
    });
  }
  const unlisted = packaged.filter((program) => !used.has(fileNameOf(program)));
  const added = await readPrograms(folder, unlisted, fileNameOf);
  const programs = [
    ...listed.map((program) => ({
      ...program,
      text: added.find(({ key }) => key === program.key)?.text ?? program.text,
    })),
    ...added.filter(({ key }) => !listed.some((program) => program.key === key)),
  ].filter(({ text, otherTexts }) => text !== undefined || otherTexts.length > 0);
  return { numbers: pickNumbers(list.tasks), programs, assignments: toEntries(list.assignments) };
}

async function readWithoutList(folder: WorkFolder): Promise<SavedWork> {
  const work = folder.has(assignmentFile)
    ? await readOwnAssignment(folder)
    : { numbers: {}, programs: await readPrograms(folder, packaged, fileNameOf), assignments: [] };
  // The lab sheet's own programs, which use sockets, have the same names.
  const usesLibrary = ({ language, text = '' }: WorkProgram): boolean =>
    folder.has(programNameOf('lockstep', language)) || text.includes('lockstep');
  return work.programs.some(usesLibrary) ? work : { ...work, programs: [] };
}

/** If no file is at fault, the zip file is of another kind, and a list of its files would not help. */
function noWork(problems: readonly FileProblem[]): Refusal {
  return problems.every(({ kind }) => kind === 'unknown' || kind === 'not-utf8')
    ? new Refusal('it has no numbers and no program for Lockstep')
    : new Refusal('it has no work that can be read', problems);
}

const withProblems = <Result>(result: Result, problems: readonly FileProblem[]): Result =>
  problems.length === 0 ? result : { ...result, problems };

async function readInnerZip(files: ZipFiles, allowance: Allowance, depth: number): Promise<SavedWork> {
  const found: { readonly path: string; readonly work: SavedWork }[] = [];
  const problems: FileProblem[] = [];
  for (const [path, unpack] of files) {
    if (!/\.zip$/i.test(path) || isFromMacos(path) || depth >= maxZipDepth) {
      if (isWorthNaming(path)) problems.push({ kind: 'unknown', path });
      continue;
    }
    try {
      const bytes = await unpack();
      if ('refused' in bytes) throw new Refusal(bytes.refused);
      found.push({ path, work: await readWork(new Blob([bytes.slice()]), allowance, depth + 1) });
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      problems.push({ kind: 'unreadable', path, reason: error.message }, ...error.problems);
    }
  }
  const [first, second] = found;
  if (first === undefined) throw noWork(problems);
  if (second !== undefined)
    throw new Refusal(
      `it has several zip files, such as ${first.path} and ${second.path}. Unpack it, and open one of them`,
    );
  return withProblems(first.work, [...(first.work.problems ?? []), ...problems]);
}

async function readWork(file: Blob, allowance: Allowance, depth: number): Promise<SavedWork> {
  const files = await openZip(file, allowance);
  const path = findFolder(files);
  if (path === undefined) return readInnerZip(files, allowance, depth);
  const folder = openWorkFolder(files, path);
  const list = listNames.find((name) => folder.has(name));
  const work = await (list === undefined ? readWithoutList(folder) : readList(folder, list));
  const problems = folder.listProblems();
  const isEmpty = work.programs.length === 0 && Object.keys(work.numbers).length === 0;
  if (isEmpty && (list === undefined || problems.length > 0)) throw noWork(problems);
  return withProblems(work, problems);
}

/** The skeletons of the assignments, by the keys of their programs. An assignment that is damaged has none. */
export async function readSkeletons(entries: readonly AssignmentLink[]): Promise<ReadonlyMap<string, SourceFile>> {
  const skeletons = new Map<string, SourceFile>();
  for (const { value } of entries) {
    const result = await decodeAssignment(value);
    if (!result.ok) continue;
    const { key, assignment } = result.opened;
    for (const language of languages) skeletons.set(`${key}.${language}`, starterProgram(assignment, language).main);
  }
  return skeletons;
}

export const readWorkZip = (file: Blob): Promise<SavedWork | RefusedWork> =>
  readWork(file, createAllowance(), 1).catch((error: unknown) => {
    if (error instanceof Refusal) return withProblems({ refusal: error.message }, error.problems);
    throw error;
  });
