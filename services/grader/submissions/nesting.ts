/**
 * Notices that the lecturer has given the wrong folder: the one above the class, whose students would share one row, or
 * that of one student, whose files would each get a row.
 */
import { extname, posix } from 'node:path';
import { buffer as readBytes } from 'node:stream/consumers';
import { decodeText } from '../../../shared/formats/text.ts';
import { savedWorkNames } from '../../../shared/formats/version.ts';
import { mainFileName } from '../../../shared/teaching/assignments/folder/fields.ts';
import { assignmentNames } from '../../../shared/teaching/assignments/types.ts';
import { isSourceName } from '../../common/program/start-failure.ts';
import { looksLikeProgram, maxSourceBytes } from './by-name.ts';
import { copyLimits } from './copy.ts';
import { type DirectoryEntry, openZip, stemOf } from './entries.ts';
import {
  isDocument,
  isLibrary,
  isNamedAs,
  isOtherArchive,
  isPackageFolder,
  isZipName,
  simplifyName,
} from './file-names.ts';
import { findOnlyCandidate } from './labs.ts';

/** The file that the command names, such as `ring.py`, or else `ring.*`. */
type Wanted = string | undefined;

const maxDepth = 8;

/** What cannot be read is reported when the submission is copied. */
function listOwn(entry: DirectoryEntry): readonly DirectoryEntry[] {
  try {
    return entry.kind === 'folder' ? entry.list().filter(({ name }) => !isPackageFolder(name)) : [];
  } catch {
    return [];
  }
}

/** The folder of the assignment, which has the lecturer's skeleton. */
const isHandout = (entry: DirectoryEntry): boolean => listOwn(entry).some(({ name }) => name === mainFileName);

const isWanted = ({ kind, name }: DirectoryEntry, wanted: Wanted): boolean =>
  kind === 'file' && wanted !== undefined && isNamedAs(name, wanted);

export async function holdsProgram(entry: DirectoryEntry, wanted: Wanted, depth = 0): Promise<boolean> {
  const { kind, name } = entry;
  if (kind === 'folder') {
    if (depth >= maxDepth || entry.target !== undefined || isHandout(entry)) return false;
    for (const child of listOwn(entry)) if (await holdsProgram(child, wanted, depth + 1)) return true;
    return false;
  }
  if (isZipName(name) || isOtherArchive(name) || isWanted(entry, wanted)) return true;
  const simple = simplifyName(name);
  const isSource =
    isSourceName(simple) && !isLibrary(name) && ['.*', extname(simple)].includes(extname(wanted ?? simple));
  if (kind !== 'file' || !isSource || entry.bytes > maxSourceBytes) return false;
  return looksLikeProgram(await readBytes(entry.read()).then(decodeText, () => ''));
}

/** A zip file beside its unpacked folder does not count again. */
async function filterPrograms(entries: readonly DirectoryEntry[], wanted: Wanted): Promise<readonly DirectoryEntry[]> {
  const folders = new Set(entries.filter(({ kind }) => kind === 'folder').map(({ name }) => name));
  const found: DirectoryEntry[] = [];
  for (const entry of entries)
    if (!(isZipName(entry.name) && folders.has(stemOf(entry.name))) && (await holdsProgram(entry, wanted)))
      found.push(entry);
  return found;
}

async function listInside(entry: DirectoryEntry): Promise<readonly DirectoryEntry[]> {
  if (entry.kind !== 'file') return listOwn(entry);
  if (!isZipName(entry.name) || entry.bytes > copyLimits.bytes) return [];
  try {
    const { entries } = await openZip(await readBytes(entry.read()));
    return entries.filter(({ name }) => !isPackageFolder(name));
  } catch {
    return [];
  }
}

export interface InnerClass {
  /** Relative to the folder that the lecturer has given. */
  readonly path: string;
  /** The entries in it that have a program. */
  readonly names: readonly string[];
  /** How many files in it have the name that the command gives. */
  readonly candidates: number;
}

async function listProgramPaths(entry: DirectoryEntry, wanted: Wanted, depth = 0): Promise<readonly string[]> {
  const paths = [entry.name];
  for (const inner of depth < maxDepth ? await filterPrograms(listOwn(entry), wanted) : [])
    for (const path of await listProgramPaths(inner, wanted, depth + 1)) paths.push(`${entry.name}/${path}`);
  return paths;
}

/** A student may hand in a repository with all labs of the course. */
async function withoutOtherLabs(
  programs: readonly DirectoryEntry[],
  wanted: Wanted,
  namedFolders: readonly string[],
): Promise<readonly DirectoryEntry[]> {
  if (programs.length < 2) return programs;
  const named = programs.find(({ kind, name }) => kind === 'folder' && namedFolders.includes(name));
  if (named !== undefined) return [named];
  const paths = await Array.fromAsync(programs, (each) => listProgramPaths(each, wanted));
  const index = findOnlyCandidate(paths, wanted);
  return index === undefined ? programs : programs.slice(index, index + 1);
}

async function findClassIn(
  entry: DirectoryEntry,
  wanted: Wanted,
  namedFolders: readonly string[],
  depth = 0,
): Promise<InnerClass | undefined> {
  const inside = await listInside(entry);
  if (isSavedWork(inside)) return undefined;
  const programs = await withoutOtherLabs(await filterPrograms(inside, wanted), wanted, namedFolders);
  const [first, second] = programs;
  if (first === undefined || depth >= maxDepth) return undefined;
  if (second === undefined) {
    const inner = await findClassIn(first, wanted, namedFolders, depth + 1);
    return inner && { ...inner, path: posix.join(entry.name, inner.path) };
  }
  // A student's program may have old versions and tests beside it.
  if (programs.some((each) => isWanted(each, wanted)) || hasProgramsOfAssignments(programs)) return undefined;
  const paths = await Array.fromAsync(programs, (each) => listProgramPaths(each, wanted));
  const candidates = paths.flat().filter((path) => isNamedAs(path, wanted ?? '')).length;
  return { path: entry.name, names: programs.map(({ name }) => name), candidates };
}

/** Returns the first inner class, if no entry looks like the submission of one student. */
export async function findInnerClass(
  entries: readonly DirectoryEntry[],
  wanted: Wanted,
  namedFolders: readonly string[],
): Promise<InnerClass | undefined> {
  const found: InnerClass[] = [];
  for (const entry of await filterPrograms(entries, wanted)) {
    const inner = await findClassIn(entry, wanted, namedFolders);
    if (inner === undefined) return undefined;
    found.push(inner);
  }
  // No student is in two classes. So names that recur beside a single candidate are those of labs.
  const lists = found.map(({ names }) => names.join('/'));
  const areLabs = new Set(lists).size < lists.length && found.every(({ candidates }) => candidates === 1);
  return areLabs ? undefined : found[0];
}

/** `new` and `check` write these. */
const isWrittenByLockstep = (entry: DirectoryEntry): boolean =>
  isLibrary(entry.name) || /^(?:TASK.*\.md|failures|__pycache__)$/.test(entry.name) || isHandout(entry);

/** `main.py` and `report.pdf` are the files of one student, but `amal.py` and `bea.pdf` are not. */
function hasOneProgramAndDocuments(entries: readonly DirectoryEntry[]): boolean {
  const own = entries.filter((entry) => !isWrittenByLockstep(entry));
  const [program, second] = own.filter(({ kind, name }) => kind === 'folder' || !isDocument(name));
  if (program?.kind !== 'file' || second !== undefined || !isSourceName(program.name)) return false;
  return own.some(({ name }) => stemOf(name) !== stemOf(program.name));
}

/** Beside other folders or zip files, the list of saved work may have been unpacked into the folder of a class. */
function isSavedWork(entries: readonly DirectoryEntry[]): boolean {
  const ownFolders: readonly string[] = [savedWorkNames.otherTexts, savedWorkNames.morePrograms];
  const belongs = (entry: DirectoryEntry): boolean =>
    entry.kind === 'folder'
      ? ownFolders.includes(entry.name) || isWrittenByLockstep(entry)
      : !isZipName(entry.name) && !isOtherArchive(entry.name);
  return entries.some(({ name }) => name === savedWorkNames.list) && entries.every(belongs);
}

/** Saved work without a visible list has a program for each assignment, and no student has the name of one. */
function hasProgramsOfAssignments(entries: readonly DirectoryEntry[]): boolean {
  const own = entries.filter((entry) => !isWrittenByLockstep(entry));
  const isProgram = ({ kind, name }: DirectoryEntry): boolean =>
    kind === 'file' && isSourceName(name) && assignmentNames.some((each) => each === stemOf(name));
  return own.length > 1 && own.every(isProgram);
}

/**
 * Whether the entries are the files of one student, because the program itself is among them. Beside the folders of
 * students, that file is the lecturer's.
 */
export async function isOneSubmission(
  entries: readonly DirectoryEntry[],
  wanted: Wanted,
): Promise<'yes' | 'no' | 'perhaps'> {
  if (isSavedWork(entries) || hasProgramsOfAssignments(entries)) return 'yes';
  const program = entries.find((entry) => isWanted(entry, wanted));
  if (program === undefined) return hasOneProgramAndDocuments(entries) ? 'perhaps' : 'no';
  const others = entries.filter((entry) => entry !== program && !isWrittenByLockstep(entry));
  if (others.length === 0) return 'yes';
  for (const entry of others)
    if ((entry.kind === 'folder' || isZipName(entry.name)) && (await holdsProgram(entry, wanted))) return 'no';
  return 'perhaps';
}
