/** Finds the program in the copy of a submission, and arranges the copy so that the lecturer's command starts it. */
import { isUtf8 } from 'node:buffer';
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
import { isFolder } from '../../common/files.ts';
import { renamePath } from '../../common/held-files.ts';
import { dockerFolder } from '../../common/package.ts';
import { findUtf16, isSourceName } from '../../common/program/start-failure.ts';
import { libraryOf } from '../../starter/kit.ts';
import type { Language } from '../../starter/languages.ts';
import { maxSourceBytes } from './by-name.ts';
import { decodeSourceFile, decodeText } from './code-pages.ts';
import { type Commands, findWantedFile, isLocal, listWords } from './commands.ts';
import { formatNames, isDocument, isLibrary, isOtherArchive, simplifyName } from './file-names.ts';
import { isSavedList, unpackSavedPrograms } from './saved-work.ts';
import { listSourceFiles } from './source-files.ts';

export interface Arranged {
  /** The folder in which the commands run. */
  readonly cwd: string;
  /** The files that may be the program, all with different texts. Each needs a copy and a check of its own. */
  readonly candidates?: readonly string[];
  /** Why this candidate may be for another task, as a clause. */
  readonly doubt?: string | undefined;
  /** Whether the program for this task is in another language than this candidate. */
  readonly needsOtherCommand?: boolean;
}

/** `problem` says why the commands cannot run. */
export type Found = (Arranged | { readonly problem: string }) & { readonly remarks: readonly string[] };

const libraryLanguages: Readonly<Record<string, Language>> = {
  '.py': 'python',
  '.js': 'javascript',
  '.mjs': 'javascript',
  '.ts': 'typescript',
  '.mts': 'typescript',
};

/**
 * `files` lists the student's own files in `root`. The parent of `root` must be a temporary folder too. `skeletons` has
 * the texts that students start with. The copy is arranged for the candidate with the number `index`.
 */
export function findProgram(
  root: string,
  submitted: readonly string[],
  commands: Commands,
  skeletons: readonly string[] = [],
  assignment?: string,
  index = 0,
): Found {
  const files = submitted.filter((path) => !isSavedList(path));
  const wanted = findWantedFile(commands);
  const words = [commands.build ?? [], commands.command].flatMap(listWords);
  const remarks = files.flatMap((path) => convertToUtf8(root, path));
  const sourceOf = (path: string): string =>
    statSync(join(root, path)).size > maxSourceBytes ? '' : readFileSync(join(root, path), 'latin1');

  function addLibrary(folder: string, program?: string): void {
    const language = libraryLanguages[posix.extname(wanted ?? '')];
    const sources = files.filter((path) => isSourceName(simplifyName(path))).concat(program ?? []);
    if (language !== undefined && sources.some((path) => /\blockstep\b/.test(sourceOf(path))))
      remarks.push(...supplyLibrary(language, join(root, folder), root, files));
  }

  if (wanted === undefined) {
    const folder = skipOuterFolders(root, words);
    return {
      cwd: join(root, folder),
      remarks: folder === '' ? remarks : [`the program was found in ${folder}`, ...remarks],
    };
  }
  // A command such as `cd src && python3 bully.py` names the folder of the file apart from the file.
  const named = words.find((word) => word !== '.' && isLocal(word) && existsSync(join(root, word, wanted)));
  if (named !== undefined) {
    addLibrary(posix.dirname(posix.join(named, wanted)));
    return { cwd: root, remarks };
  }

  const isPattern = wanted.includes('*');
  const saved = unpackSavedPrograms(root, submitted, assignment);
  const listing = listSourceFiles({ files, saved, sourceOf }, wanted, skeletons);
  const { candidates, fitting, unused } = listing;
  const { path: found, ...doubts } = candidates[index] ?? {};
  remarks.push(...listing.remarks);
  if (found === undefined && fitting.length > 1)
    return { problem: `several files could be ${wanted}: ${formatNames(fitting, 10)}`, remarks };
  if (found === undefined) {
    // The build may write the file. A file in a hidden folder is not listed.
    if (commands.build !== undefined || existsSync(join(root, wanted))) return { cwd: root, remarks };
    const others = files.filter((path) => !isLibrary(path));
    const contents =
      files.length === 0
        ? ['the submission has no files']
        : others.length === 0
          ? []
          : [`the submission has ${formatNames(others)}`];
    return { problem: `there is no file ${wanted}`, remarks: [...remarks, ...contents, ...adviseOnFormats(others)] };
  }

  const folder = posix.dirname(found);
  if (isPattern ? folder !== posix.dirname(wanted) : found !== wanted)
    remarks.unshift(isPattern ? `the program was found in ${folder}` : `${found} was used as ${wanted}`);
  if (unused.length > 0) remarks.push(`not used: ${formatNames([...new Set(unused)])}`);
  addLibrary(folder, found);
  const beside = files.filter(
    (path) => posix.dirname(path) === folder && !isLibrary(path) && (isPattern || path !== found),
  );
  remarks.push(...removeDownloadNumbers(root, beside));
  if (!isPattern) {
    const program = join(root, folder, posix.basename(wanted));
    if (isFolder(program)) return { problem: `${wanted} is a folder`, remarks };
    renamePath(join(root, found), program);
    // Zip files from Windows have no permissions.
    chmodSync(program, 0o755);
  }
  const cwd = placeFolder(root, folder, posix.dirname(wanted));
  return { cwd, remarks, candidates: candidates.map(({ path }) => path), ...doubts };
}

/**
 * A browser names a second download `Node (1).java`. A compiler or an import needs the original name. Returns a remark
 * for each change.
 */
function removeDownloadNumbers(root: string, paths: readonly string[]): readonly string[] {
  const versions = Map.groupBy(paths.filter(isSourceName), (path) => path.replace(/ ?\(\d+\)(?=\.\w+$)/, ''));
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
 * Python and Java reject a file that is not UTF-8. Java and the shell also reject a byte order mark. Returns a remark
 * if the file has changed.
 */
function convertToUtf8(root: string, path: string): readonly string[] {
  const file = join(root, path);
  const name = simplifyName(path);
  if (!isSourceName(name) || name.endsWith('.jar') || statSync(file).size > maxSourceBytes) return [];
  const bytes = readFileSync(file);
  const convert = (encoding: string, text: string): readonly string[] => {
    writeFileSync(file, text);
    return [`the encoding of ${path} was changed from ${encoding} to UTF-8`];
  };
  const utf16 = findUtf16(bytes);
  if (utf16 !== undefined) return convert('UTF-16', new TextDecoder(utf16).decode(bytes));
  const text = decodeText(bytes);
  if (text.startsWith('\uFEFF') && /\.(?:java|sh)$/.test(name))
    return convert('UTF-8 with a byte order mark', text.slice(1));
  const declaresEncoding = /^(?:.*\r?\n)?[ \t]*#.*coding[:=]\s*(?!utf-?8)\w/i.test(text);
  if (isUtf8(bytes) || declaresEncoding || !/\.(?:py|java)$/.test(name)) return [];
  const guess = decodeSourceFile(bytes);
  return convert(guess.encoding, guess.text);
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
    return index > 0 || isShared
      ? []
      : [own === undefined ? `the missing library ${name} was added` : `${own} was used as the library`];
  });
}

function adviseOnFormats(files: readonly string[]): readonly string[] {
  const archive = files.find(isOtherArchive);
  const notebook = files.find((path) => /\.ipynb$/i.test(path));
  return [
    ...(archive === undefined ? [] : [`only zip files are unpacked: unpack ${archive}, and grade its files`]),
    ...(notebook === undefined ? [] : [`a notebook is not run: export ${notebook} as a script, and grade that`]),
  ];
}
