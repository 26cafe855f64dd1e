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
import { dirname, isAbsolute, join, posix, resolve } from 'node:path';
import { mainFileName } from '../../../shared/teaching/assignments/folder/fields.ts';
import { isFolder } from '../../common/files.ts';
import { renamePath } from '../../common/held-files.ts';
import { dockerFolder } from '../../common/package.ts';
import { withForwardSlashes } from '../../common/platform.ts';
import { type ProgramCommand, quoteArgument } from '../../common/program/command.ts';
import { findUtf16, isSourceName, listWords as listTypedWords } from '../../common/program/start-failure.ts';
import { libraryOf } from '../../starter/kit.ts';
import type { Language } from '../../starter/languages.ts';
import { decodeSourceFile, decodeText } from './code-pages.ts';
import { stemOf } from './entries.ts';
import { formatNames, isDocument, isLibrary, isOtherArchive, simplifyName } from './file-names.ts';
import { areDifferentTasks, isNamedAfterAnotherLab } from './labs.ts';
import { isSavedList, type SavedPrograms, unpackSavedPrograms } from './saved-work.ts';

export interface Commands {
  readonly command: ProgramCommand;
  readonly build?: string;
}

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

/** Each candidate has its own time limit, so one submission must not have any number of them. */
const maxSavedCandidates = 8;
/** A larger file is data, and is not read. */
export const maxSourceBytes = 2e6;
const libraryLanguages: Readonly<Record<string, Language>> = {
  '.py': 'python',
  '.js': 'javascript',
  '.mjs': 'javascript',
  '.ts': 'typescript',
  '.mts': 'typescript',
};

/** The paths of a submission have forward slashes on every system. */
const listWords = (command: ProgramCommand): readonly string[] => listTypedWords(command).map(withForwardSlashes);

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
  const isSkeleton = matchSkeletons(skeletons, sourceOf);
  const inOtherLanguage = [...files, ...saved.own].find(
    (path) => !isPattern && isInOtherLanguage(path, wanted, saved) && !isSkeleton(path),
  );
  const isOtherLab = (path: string): boolean =>
    inOtherLanguage !== undefined && !saved.others.includes(path) && isNamedAfterAnotherLab(path, wanted);
  const byName = isPattern
    ? findByExtension(wanted, files)
    : findOwnProgram(
        wanted,
        files.filter((path) => !isOtherLab(path)),
        sourceOf,
        isSkeleton,
      );
  const own = saved.own.filter((path) => !isPattern && posix.extname(path) === posix.extname(wanted));
  // Of several files whose names fit equally well, saved work rules out those for other assignments.
  const fitting = byName.candidates.filter((path, _, all) => all.length === 1 || !saved.others.includes(path));
  const candidates = withoutCopies(
    [...own.slice(0, maxSavedCandidates), ...(fitting.length === 1 ? fitting : [])],
    sourceOf,
  );
  const found = candidates[index];
  const hasWantedName = (path: string): boolean => simplifyName(path) === simplifyName(wanted);
  const isOwnFile = (path: string): boolean =>
    (own.includes(path) || (hasWantedName(path) && !saved.others.includes(path))) && !isSkeleton(path);
  const needsOtherCommand = inOtherLanguage !== undefined && ![...own, ...fitting].some(isOwnFile);
  if (needsOtherCommand) remarks.push(adviseOnLanguage(inOtherLanguage));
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
  const unused = [...byName.unused, ...own.slice(maxSavedCandidates), ...saved.otherTexts].filter(
    (path) => !candidates.includes(path),
  );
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
  const isForOtherTask = saved.others.includes(found);
  if (isForOtherTask && needsOtherCommand)
    return { cwd, remarks, candidates, needsOtherCommand, doubt: `${found} was saved for another task` };
  const isGuess = !own.includes(found) && !hasWantedName(found) && (isForOtherTask || areDifferentTasks(found, wanted));
  const doubt = isGuess
    ? `${found} may be for another task. If it is not, rename it to ${posix.basename(wanted)}, and grade again`
    : undefined;
  return { cwd, remarks, candidates, doubt };
}

const withoutCopies = (paths: readonly string[], sourceOf: (path: string) => string): readonly string[] =>
  [...Map.groupBy(paths, sourceOf).values()].flatMap((copies) => copies.slice(0, 1));

/** Whether the file is the task's own program, in another language than the command's. */
function isInOtherLanguage(path: string, wanted: string, saved: SavedPrograms): boolean {
  const name = simplifyName(path);
  const wantedName = simplifyName(wanted);
  if (!isSourceName(name) || !isSourceName(wantedName) || posix.extname(name) === posix.extname(wantedName))
    return false;
  return saved.own.includes(path) || (!saved.others.includes(path) && stemOf(name) === stemOf(wantedName));
}

function adviseOnLanguage(path: string): string {
  const name = posix.basename(path);
  const starter = /\.py$/i.test(name) ? 'python3' : /\.[cm]?[jt]s$/i.test(name) ? 'node' : undefined;
  const advice = `${path} needs another command`;
  return starter === undefined ? advice : `${advice}: grade again with -- ${starter} ${quoteArgument(name)}`;
}

function adviseOnFormats(files: readonly string[]): readonly string[] {
  const archive = files.find(isOtherArchive);
  const notebook = files.find((path) => /\.ipynb$/i.test(path));
  return [
    ...(archive === undefined ? [] : [`only zip files are unpacked: unpack ${archive}, and grade its files`]),
    ...(notebook === undefined ? [] : [`a notebook is not run: export ${notebook} as a script, and grade that`]),
  ];
}

const isLocal = (word: string): boolean =>
  !isAbsolute(word) && !word.split('/').includes('..') && !/^[-~]|\$/.test(word);

/** Returns the file that the lecturer expects in each submission, such as `bully.py`, `src/*.java` or `Makefile`. */
export function findWantedFile({ command, build }: Commands): string | undefined {
  const buildWords = listWords(build ?? []);
  const words = listWords(command);
  const findSource = (all: readonly string[]): string | undefined =>
    all.find((word) => isLocal(word) && isSourceName(word) && !word.includes('**'));
  const executable = words[0]?.includes('/') && isLocal(words[0]) ? words[0] : undefined;
  const makefile = buildWords.join() === 'make' ? 'Makefile' : undefined;
  const wanted =
    build === undefined ? (findSource(words) ?? executable) : (findSource(buildWords) ?? makefile ?? findSource(words));
  return wanted && posix.normalize(wanted);
}

/** Returns the words that may be folders, such as `lab2` in `python3 lab2/ring.py` or in `make -C lab2`. */
export const listNamedFolders = ({ command, build }: Commands): readonly string[] =>
  [build ?? [], command]
    .flatMap(listWords)
    .filter(isLocal)
    .flatMap((word) => (isSourceName(word) ? posix.dirname(word).split('/') : word.split(/[/.]/)));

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

const isBelow = (folder: string, path: string): boolean => folder === '.' || path.startsWith(`${folder}/`);

interface Candidates {
  readonly candidates: readonly string[];
  /** Other versions of the only candidate. */
  readonly unused: readonly string[];
}

/** A program calls `run` of the library, or has a main function, or reads its input itself. */
export const looksLikeProgram = (source: string): boolean =>
  /^\s*(?:lockstep\.)?run\(|\b(?:void|int|func|fn) main\s*\(|\bstdin\b/m.test(source);

/** Returns a function that says whether a file is a skeleton in which at most white space has changed. */
function matchSkeletons(skeletons: readonly string[], sourceOf: (path: string) => string): (path: string) => boolean {
  const withoutSpaces = (text: string): string => text.replaceAll(/[^!-~]/g, '');
  const texts = new Set(skeletons.map(withoutSpaces));
  return (path) => isSourceName(simplifyName(path)) && texts.has(withoutSpaces(sourceOf(path)));
}

/**
 * A skeleton is not graded if the submission has another program. A student may also work in the folder of the
 * assignment, so a changed file there is the second choice.
 */
function findOwnProgram(
  wanted: string,
  files: readonly string[],
  sourceOf: (path: string) => string,
  isSkeleton: (path: string) => boolean,
): Candidates {
  const handouts = files.filter((path) => path.endsWith(`/${mainFileName}`)).map(posix.dirname);
  const changed = files.filter((path) => !isSkeleton(path));
  const outside = changed.filter((path) => !handouts.some((folder) => isBelow(folder, path)));
  const all = findByName(wanted, files, sourceOf);
  for (const own of [outside, changed]) {
    if (all.candidates.every((path) => own.includes(path))) break;
    const { candidates, unused } = findByName(wanted, own, sourceOf);
    const isProgram = (path: string): boolean =>
      simplifyName(path) === simplifyName(wanted) || looksLikeProgram(sourceOf(path));
    if (candidates.some(isProgram))
      return { candidates, unused: [...unused, ...all.candidates.filter((path) => !own.includes(path))] };
  }
  return all;
}

function findByName(wanted: string, files: readonly string[], sourceOf: (path: string) => string): Candidates {
  const simple = simplifyName(wanted);
  const similar = files.filter((path) => simplifyName(path) === simple);
  // A file with the exact name wins over the versions beside it and below it, as it would in a submission without outer
  // folders.
  const exact = similar.filter((path) => posix.basename(path) === posix.basename(wanted));
  const best =
    exact.find((path) => path === wanted) ??
    exact.find((path) => similar.every((other) => isBelow(posix.dirname(path), other)));
  if (best !== undefined) {
    const isVersion = (path: string): boolean =>
      similar.includes(path) ||
      (simplifyName(path).includes(stemOf(simple)) &&
        isSourceName(path) &&
        !isLibrary(path) &&
        looksLikeProgram(sourceOf(path)));
    return { candidates: [best], unused: files.filter((path) => isVersion(path) && sourceOf(path) !== sourceOf(best)) };
  }

  let candidates = similar;
  if (similar.length === 0 && isSourceName(wanted)) {
    candidates = files.filter(
      (path) => posix.extname(simplifyName(path)) === posix.extname(simple) && !isLibrary(path),
    );
    // Some platforms accept no source files, but text.
    if (candidates.length === 0)
      candidates = files.filter(
        (path) => simplifyName(path) === `${stemOf(simple)}.txt` && looksLikeProgram(sourceOf(path)),
      );
    for (const isLikely of [
      (path: string) => looksLikeProgram(sourceOf(path)),
      (path: string) => simplifyName(path).includes(stemOf(simple)),
    ])
      if (candidates.some(isLikely)) candidates = candidates.filter(isLikely);
  }
  // A student may hand in both a zip file and its contents.
  const areCopies = new Set(candidates.map(sourceOf)).size === 1;
  return { candidates: areCopies ? candidates.slice(0, 1) : candidates, unused: [] };
}

/**
 * For a pattern such as `*.java`, returns one file of each folder that has such files and is not inside another one.
 */
function findByExtension(wanted: string, files: readonly string[]): Candidates {
  const matches = files.filter((path) => posix.extname(path) === posix.extname(wanted));
  const byFolder = new Map(matches.toReversed().map((path) => [posix.dirname(path), path]));
  const inPlace = byFolder.get(posix.dirname(wanted));
  const outermost = [...byFolder].filter(
    ([folder]) => !byFolder.keys().some((other) => other !== folder && isBelow(other, folder)),
  );
  return { candidates: inPlace === undefined ? outermost.map(([, path]) => path).toSorted() : [inPlace], unused: [] };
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

/**
 * A command runs in a copy. A path in it such as `../../start.sh` still means the file beside the original `folder`.
 */
export function resolveOuterPaths<Command extends ProgramCommand>(command: Command, folder: string): Command {
  const replace = (text: string, pattern: RegExp, quote: (path: string) => string): string =>
    text.replaceAll(pattern, (path) => (existsSync(resolve(folder, path)) ? quote(resolve(folder, path)) : path));
  if (typeof command === 'string')
    return replace(command, /(?<=^|[\s=:])\.\.[/\\][^\s:;&|<>'"]+/g, quoteArgument) as Command;
  return command.map((word) =>
    replace(word, /(?<=^|[=:])\.\.[/\\][^:]+/g, (path) => path),
  ) as readonly string[] as Command;
}
