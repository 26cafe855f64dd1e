/** The second step of grading: arranges the copy of a submission so that the lecturer's command starts one program. */
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { decodeText, hasStrayBytes, maskStrayBytes } from '../../../shared/formats/text.ts';
import { isFolder } from '../../common/files.ts';
import { renamePath } from '../../common/held-files.ts';
import { dockerFolder } from '../../common/package.ts';
import { isSourceName } from '../../common/program/start-failure.ts';
import { libraryOf } from '../../starter/kit.ts';
import type { Language } from '../../starter/languages.ts';
import { matchSkeletons, maxSourceBytes } from '../submissions/by-name.ts';
import { stemOf } from '../submissions/entries.ts';
import { formatNames, isDocument, isLibrary, removeDownloadNumber, simplifyName } from '../submissions/file-names.ts';
import { isSavedList, unpackSavedPrograms } from '../submissions/saved-work.ts';
import { adviseOnLanguage, describeMissingProgram } from './advice.ts';
import type { Contents, Search } from './candidates.ts';
import { type Commands, findWantedFile, isLocal, listAllWords, replaceFileName } from './commands.ts';
import { findImportedFiles } from './imports.ts';
import { type Listing, listSourceFiles } from './source-files.ts';

/** The commands run in `cwd`, or `problem` says why they cannot. There is no `listing` if they name no file. */
export type Arranged = ({ readonly cwd: string } | { readonly problem: string }) & {
  readonly remarks: readonly string[];
  readonly listing?: Listing;
  /** Replaces the lecturer's command, if the program has kept its own name. */
  readonly command?: Commands['command'];
};

/** A further program of a submission that has been listed. */
export interface NextProgram {
  readonly path: string;
  readonly listing: Listing;
}

const libraryLanguages: Readonly<Record<string, Language>> = {
  '.py': 'python',
  '.js': 'javascript',
  '.mjs': 'javascript',
  '.ts': 'typescript',
  '.mts': 'typescript',
};

/**
 * `files` lists the student's own files in `root`. The parent of `root` must be a temporary folder too. `skeletons` has
 * the texts that students start with. The copy is arranged for `next`, or else for the first candidate.
 */
export function arrangeCopy(
  root: string,
  submitted: readonly string[],
  commands: Commands,
  skeletons: readonly string[] = [],
  assignment?: string,
  next?: NextProgram,
): Arranged {
  const wanted = findWantedFile(commands);
  const words = listAllWords(commands);
  const remarks = submitted.flatMap((path) => convertToUtf8(root, path));
  if (wanted === undefined) {
    const folder = skipOuterFolders(root, words);
    return {
      cwd: join(root, folder),
      remarks: folder === '' ? remarks : [`the program was found in ${folder}`, ...remarks],
    };
  }

  const search = { ...readContents(root, submitted, skeletons, assignment), wanted, assignment, commands };
  // A command such as `cd src && python3 bully.py` names the folder of the file apart from the file.
  const named = words
    .filter((word) => word !== '.' && isLocal(word))
    .map((word) => posix.join(word, wanted))
    .find((path) => existsSync(join(root, path)) && !isFolder(join(root, path)));
  if (named !== undefined) {
    if (next !== undefined) return placeProgram(root, next.path, { ...search, wanted: named }, remarks);
    const listing = listSourceFiles(search, { candidates: [named], rivals: [], versions: [] });
    return { cwd: root, listing, remarks: [...remarks, ...addLibrary(root, named, search)] };
  }

  const listing = next?.listing ?? listSourceFiles(search);
  const { candidates, rivals, unused, needsOtherCommand } = listing;
  if (needsOtherCommand !== undefined) remarks.push(adviseOnLanguage(needsOtherCommand));
  const candidate = next ?? candidates[0];
  if (candidate !== undefined) {
    if (unused.length > 0) remarks.push(`not used: ${formatNames(unused)}`);
    return { ...placeProgram(root, candidate.path, search, remarks), listing };
  }
  // The build may write the file. A file in a hidden folder is not listed.
  if (rivals.length === 0 && (commands.build !== undefined || existsSync(join(root, wanted))))
    return { cwd: root, listing, remarks };
  const missing = describeMissingProgram(listing, search.files);
  return { problem: missing.problem, listing, remarks: [...remarks, ...missing.remarks] };
}

/** Also unpacks the programs that exist only in the list of saved work. */
export function readContents(
  root: string,
  submitted: readonly string[],
  skeletons: readonly string[],
  assignment: string | undefined,
): Contents {
  const sourceOf = (path: string): string =>
    statSync(join(root, path)).size > maxSourceBytes ? '' : decodeText(readFileSync(join(root, path)));
  return {
    files: submitted.filter((path) => !isSavedList(path)),
    saved: unpackSavedPrograms(root, submitted, assignment),
    sourceOf,
    isSkeleton: matchSkeletons(skeletons, sourceOf),
  };
}

/** Gives the file at `path` the name and the folder that the commands expect, but replaces no file that it imports. */
function placeProgram(root: string, path: string, search: Search, earlierRemarks: readonly string[]): Arranged {
  const { files, wanted, commands, sourceOf } = search;
  const isPattern = wanted.includes('*');
  const folder = posix.dirname(path);
  const usual = posix.basename(wanted);
  const [, ...imported] = findImportedFiles([path], files, sourceOf);
  const keepsName = commands.build === undefined && imported.includes(posix.join(folder, usual));
  const name = keepsName ? stemOf(posix.basename(path)).replaceAll(/\W/g, '_') + posix.extname(wanted) : usual;
  const beside = files.filter(
    (each) => posix.dirname(each) === folder && !isLibrary(each) && (isPattern || each !== path),
  );
  const remarks = [...earlierRemarks, ...addLibrary(root, path, search), ...removeDownloadNumbers(root, beside)];
  if (isPattern ? folder !== posix.dirname(wanted) : path !== wanted)
    remarks.unshift(isPattern ? `the program was found in ${folder}` : `${path} was used as ${wanted}`);
  if (!isPattern) {
    const program = join(root, folder, name);
    if (isFolder(program)) return { problem: `${wanted} is a folder`, remarks };
    renamePath(join(root, path), program);
    // Zip files from Windows have no permissions.
    chmodSync(program, 0o755);
  }
  const cwd = placeFolder(root, folder, posix.dirname(wanted));
  return { cwd, remarks, ...(keepsName && { command: replaceFileName(commands.command, usual, name) }) };
}

/** Puts the library beside `program`, if a source file names it. Returns the remarks. */
function addLibrary(root: string, program: string, { files, wanted, sourceOf }: Search): readonly string[] {
  const language = libraryLanguages[posix.extname(wanted)];
  const sources = [program, ...files.filter((path) => isSourceName(simplifyName(path)))];
  if (language === undefined || !sources.some((path) => /\blockstep\b/.test(sourceOf(path)))) return [];
  return supplyLibrary(language, join(root, posix.dirname(program)), root, files);
}

/** A compiler or an import needs a file's original name. Returns a remark for each change. */
function removeDownloadNumbers(root: string, paths: readonly string[]): readonly string[] {
  const versions = Map.groupBy(paths.filter(isSourceName), removeDownloadNumber);
  return [...versions].flatMap(([original, [path, other]]) => {
    if (path === undefined || other !== undefined || existsSync(join(root, original))) return [];
    renamePath(join(root, path), join(root, original));
    return [`${path} was renamed to ${posix.basename(original)}`];
  });
}

/** Returns the folder from which the path `wanted` leads to `folder`. If there is none, `folder` is moved. */
function placeFolder(root: string, folder: string, wanted: string): string {
  if (wanted === '.') return join(root, folder);
  if (`/${folder}`.endsWith(`/${wanted}`)) return join(root, folder.slice(0, -wanted.length));
  const cwd = `${root}-moved`;
  mkdirSync(dirname(join(cwd, wanted)), { recursive: true });
  renamePath(join(root, folder), join(cwd, wanted));
  return cwd;
}

/**
 * If the commands name no file, the program is in the first folder that has more than documents and a single subfolder.
 */
function skipOuterFolders(root: string, words: readonly string[], folder = ''): string {
  const entries = readdirSync(join(root, folder), { withFileTypes: true });
  const isOuter = (name: string): boolean => /^\.|_assignsubmission_/i.test(name) || isDocument(name);
  const [only, second] = entries.filter(({ name }) => name === 'CMakeLists.txt' || !isOuter(name));
  const isNamed = words.some((word) => word.split(/[/.]/).includes(only?.name ?? ''));
  return only?.isDirectory() && second === undefined && !isNamed
    ? skipOuterFolders(root, words, posix.join(folder, only.name))
    : folder;
}

/**
 * Python and Java reject a file that is not UTF-8, even for a stray byte in a comment. Java and the shell also reject a
 * byte order mark. Returns a remark if a letter is lost.
 */
function convertToUtf8(root: string, path: string): readonly string[] {
  const file = join(root, path);
  const name = simplifyName(path);
  if (!isSourceName(name) || name.endsWith('.jar') || statSync(file).size > maxSourceBytes) return [];
  const bytes = readFileSync(file);
  const text = decodeText(bytes);
  if (!hasStrayBytes(bytes)) {
    if (!bytes.equals(Buffer.from(text))) writeFileSync(file, text);
    return [];
  }
  // Python itself reads a file that declares its encoding.
  if (/^(?:.*\r?\n)?[ \t]*#.*coding[:=]\s*(?!utf-?8)\w/i.test(text)) return [];
  writeFileSync(file, maskStrayBytes(text));
  return [`${path} is not UTF-8, so some letters were read as _. Save it with the encoding UTF-8`];
}

/**
 * A library that the student handed in is kept, also an old or a changed one, because the program was written for it.
 * The second choice is the one that the class shares, beside `root`.
 */
function supplyLibrary(language: Language, folder: string, root: string, files: readonly string[]): readonly string[] {
  return libraryOf(language).flatMap(({ name, source }, index) => {
    if (existsSync(join(folder, name)) || existsSync(join(folder, 'lockstep', '__init__.py'))) return [];
    const own = files.find((path) => simplifyName(path) === name);
    const shared = join(dirname(root), name);
    const isShared = own === undefined && statSync(shared, { throwIfNoEntry: false })?.isFile() === true;
    const fallback = isShared ? shared : join(dockerFolder, 'services', 'starter', source);
    copyFileSync(own === undefined ? fallback : join(root, own), join(folder, name));
    if (index > 0 || isShared) return [];
    return [own === undefined ? `the missing library ${name} was added` : `${own} was used as the library`];
  });
}
