/**
 * Every file that a command writes for the user goes through `openOutput`. A command calls it before its work starts,
 * so that a refusal comes at once, and writes when it has a result. It refuses an input of the command, and a file of
 * another kind. If the file is not exactly what Lockstep last wrote there, the old content is kept under another name.
 */

import { once } from 'node:events';
import { type BigIntStats, closeSync, fstatSync, lstatSync, openSync, statSync, writeSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { decodeText } from '../../../shared/formats/text.ts';
import { exitCodes, Failure, lackOf, reasonOf } from '../cli/failure.ts';
import type { LongTask } from '../cli/long-task.ts';
import { createProgressLine } from '../cli/progress.ts';
import { removeFile, retryWhileHeld } from '../held-files.ts';
import { readStart } from './input.ts';
import { digestOf, digestOfFile, keepCopy } from './kept-files.ts';
import { findRealFile, findRealFolder, isLink } from './real-path.ts';
import { findWritableFolder, type Part, replaceFile, writeInPlace, writeParts } from './replace-file.ts';
import { rememberWrite, wasWrittenLast } from './written-files.ts';

type Task = Pick<LongTask, 'releaseInterrupts'>;

export interface FileKind {
  /** With its article, as in "a history". */
  readonly noun: string;
  /** Whether a file is of this kind. `start` is its first megabyte as text, with `\n` for `\r\n`. */
  matches(start: string): boolean;
  /** Whether only a file without edits matches, so that no copy of it is needed. */
  readonly matchesOnlyUnedited?: boolean;
}

export interface OutputOptions {
  /** The paths or file descriptors that the command reads. They need not exist. */
  readonly inputs?: readonly (string | number)[];
  /**
   * The real path of a folder with files of students. No link in it is followed out of it. With this option, the output
   * must be a regular file, and so can be written many times.
   */
  readonly submitted?: string;
  /** For a file that is opened after a program has run: its path in a folder from `locateOutputFolder`. */
  readonly realPath?: string;
}

interface WriteOptions {
  /** Keeps the old content even if nobody has edited it, unless it equals the new content. */
  readonly keepsOld?: boolean;
  readonly task?: Task | undefined;
}

export interface Output {
  readonly path: string;
  /** Found when the output is opened. A link that appears later is not followed. */
  readonly realPath: string;
  /** Whether the file had content when it was opened. */
  readonly hadContent: boolean;
  /** A folder on the file's disk, if temporary files can be created there. */
  readonly folder: string | undefined;
  /**
   * Replaces the content by the parts, one after another, and creates missing folders. If that fails, it throws a
   * `Failure`, and the file keeps its old content. Within a `task`, Ctrl-C waits until a file is replaced, so that no
   * temporary file remains. It does not wait for a pipe or a device, whose reader may never read.
   * If the old content is kept, a sentence on standard error says where.
   */
  write(parts: readonly Part[], task?: Task): void;
  /** Like `write`, but prints nothing. If the old content is kept, it returns that path, and the caller tells the user. */
  writeQuietly(parts: readonly Part[], options?: WriteOptions): string | undefined;
}

/** The file must stay as it is. */
export class ProtectedFile extends Failure {
  constructor(message: string) {
    super(message, exitCodes.usage);
  }
}

function refuseForeignFile(path: string, { noun }: FileKind): never {
  throw new ProtectedFile(
    `${path} exists, and is not ${noun} that Lockstep wrote, or it has been edited. Choose another name, or delete the file first.`,
  );
}

const maxStartBytes = 1024 * 1024;

/** The real paths of this command's outputs. No old content is kept under one of them. */
const outputPaths = new Set<string>();

/** Creates nothing. Throws a usage failure if the file cannot be written, and a `ProtectedFile` if it must not. */
export function openOutput(path: string, kind: FileKind, options: OutputOptions = {}): Output {
  const { inputs = [], submitted } = options;
  for (const input of inputs) refuseToOverwrite(input, path);
  return orFail(path, exitCodes.usage, () => {
    if (path.endsWith('/') || path.endsWith(sep)) throw new Error('it is a folder');
    if (submitted === undefined && isStream(path)) return openStream(path);
    const realPath = options.realPath ?? findRealFile(path, submitted);
    // A link that is still in the real path may be a student's. It is replaced, and its target stays.
    const old = isLink(realPath) ? undefined : lstatSync(realPath, { throwIfNoEntry: false });
    if (old?.isFile() === false) throw new Error(old.isDirectory() ? 'it is a folder' : 'it is not a regular file');
    const start = old === undefined ? '' : readText(realPath);
    const hadContent = start.trim() !== '';
    if (hadContent && !kind.matches(start)) refuseForeignFile(path, kind);
    if (old !== undefined) closeSync(retryWhileHeld(() => openSync(realPath, 'r+'), ['EACCES']));
    const folder = findWritableFolder(realPath, old !== undefined);
    const keepsHardLinks = submitted === undefined && old !== undefined && old.nlink > 1;
    outputPaths.add(realPath);
    const target = { path, realPath, kind, replace: keepsHardLinks ? writeInPlace : replaceFile };
    const writeQuietly: Output['writeQuietly'] = (parts, { keepsOld = false } = {}) =>
      orFail(path, exitCodes.failed, () => keepAndReplace(target, parts, keepsOld));
    return {
      path,
      realPath,
      hadContent,
      folder,
      writeQuietly,
      write: (parts) => printKeptFiles([writeQuietly(parts)]),
    };
  });
}

interface Target extends Pick<Output, 'path' | 'realPath'> {
  readonly kind: FileKind;
  readonly replace: typeof replaceFile;
}

/** Returns the path of the old content, if it is kept. */
function keepAndReplace(
  { path, realPath, kind, replace }: Target,
  parts: readonly Part[],
  keepsOld: boolean,
): string | undefined {
  const digest = digestOf(parts);
  let kept: { readonly realPath: string; readonly digest: string } | undefined;
  const show = (copy: string): string => (isLink(path) ? copy : join(dirname(path), basename(copy)));

  function keepIfNeeded(): void {
    const oldDigest = digestOfFile(realPath);
    if (oldDigest === undefined || oldDigest === digest || oldDigest === kept?.digest) return;
    const start = readText(realPath);
    if (start.trim() === '') return;
    const isUnedited = (kind.matchesOnlyUnedited && kind.matches(start)) || wasWrittenLast(realPath, oldDigest);
    if (keepsOld || !isUnedited) kept = { realPath: keepCopy(realPath, outputPaths), digest: oldDigest };
  }

  try {
    replace(realPath, parts, keepIfNeeded);
  } catch (error) {
    if (kept === undefined) throw error;
    if (!hasDigest(realPath, kept.digest))
      throw new Error(`${reasonOf(error)}. Its earlier content is in ${show(kept.realPath)}`);
    removeFile(kept.realPath);
    throw error;
  }
  rememberWrite(realPath, digest);
  return kept && show(kept.realPath);
}

function hasDigest(path: string, digest: string): boolean {
  try {
    return digestOfFile(path) === digest;
  } catch {
    return false;
  }
}

/** One sentence for all results of `writeQuietly`, or `undefined` if nothing was kept. */
export function describeKeptFiles(results: readonly (string | undefined)[]): string | undefined {
  const paths = results.filter((path) => path !== undefined);
  if (paths.length === 0) return undefined;
  if (paths.length === 1) return `The earlier file may have your edits, so it is kept as ${paths[0]}.`;
  const where = paths.length <= 3 ? `as ${paths.join(' and ')}` : `with "-old" in their names, such as ${paths[0]}`;
  return `${paths.length} earlier files may have your edits, so they are kept ${where}.`;
}

export function printKeptFiles(results: readonly (string | undefined)[]): void {
  const sentence = describeKeptFiles(results);
  if (sentence === undefined) return;
  createProgressLine()('');
  console.error(sentence);
}

/** Returns the real path of a folder for outputs, which need not exist. */
export const locateOutputFolder = (path: string, submitted: string): string =>
  orFail(path, exitCodes.usage, () => findRealFolder(path, submitted));

/** Returns the error message if the write fails, for a command that still prints its results. */
export function tryToWrite(output: Output, parts: readonly Part[], task?: Task): string | undefined {
  try {
    output.write(parts, task);
    return undefined;
  } catch (error) {
    return reasonOf(error);
  }
}

function orFail<Result>(path: string, exitCode: number, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof ProtectedFile) throw error;
    throw new Failure(`${path} cannot be written: ${reasonOf(error)}`, exitCode, lackOf(error));
  }
}

const readText = (path: string): string =>
  decodeText(retryWhileHeld(() => readStart(path, maxStartBytes), ['EACCES'])).replaceAll('\r\n', '\n');

/**
 * Throws if `output` and `input` are the same file, even through different paths, a symbolic link or a hard link. A
 * number is a file descriptor, such as that of a redirected standard stream.
 */
export function refuseToOverwrite(input: string | number, output: string | number): void {
  const [read, written] = [input, output].map(statOf);
  // A terminal or a pipe may be both input and output. Files cannot be compared on a file system that reports every
  // inode number as 0.
  if (read?.isFile() !== true || read.ino === 0n || read.dev !== written?.dev || read.ino !== written.ino) return;
  throw new ProtectedFile(
    `${typeof output === 'string' ? output : 'standard output'} is also the input, which would be lost. Write to another file.`,
  );
}

/** Returns `undefined` if there is no such file. The later attempt to read or write the file reports any error. */
function statOf(file: string | number): BigIntStats | undefined {
  try {
    return typeof file === 'number' ? fstatSync(file, { bigint: true }) : statSync(file, { bigint: true });
  } catch {
    return undefined;
  }
}

/** A device, a pipe, or a standard stream, which may be redirected to a file. */
function isStream(path: string): boolean {
  const stats = statOf(path);
  return stats !== undefined && !stats.isDirectory() && (!stats.isFile() || /^\/(dev\/(std|fd\/)|proc\/)/.test(path));
}

/** A stream is written once. It is only appended to, so a file behind it loses nothing. */
function openStream(path: string): Output {
  const file = openSync(path, 'a');
  // Some devices, such as /dev/full, reject even an empty write.
  writeSync(file, '');
  function write(parts: readonly Part[], task?: Task): undefined {
    task?.releaseInterrupts();
    orFail(path, exitCodes.failed, () => {
      try {
        writeParts(file, parts);
      } finally {
        closeSync(file);
      }
    });
  }
  return {
    path,
    realPath: path,
    hadContent: false,
    folder: undefined,
    write,
    writeQuietly: (parts, options) => write(parts, options?.task),
  };
}

const charactersPerPrint = 32 * 1024;

/**
 * Prints any number of lines on standard output. It waits for a slow reader, so that the lines do not accumulate in
 * memory.
 */
export async function printLines(...sections: readonly Iterable<string>[]): Promise<void> {
  let batch: string[] = [];
  let characters = 0;
  for (const section of sections)
    for (const line of section) {
      batch.push(line);
      characters += line.length + 1;
      if (characters < charactersPerPrint) continue;
      console.log(batch.join('\n'));
      batch = [];
      characters = 0;
      await (process.stdout.writableNeedDrain ? once(process.stdout, 'drain') : setImmediate());
    }
  if (batch.length > 0) console.log(batch.join('\n'));
}
