/**
 * Every file that a command writes for the user goes through `openOutput`. A command calls it before its work starts,
 * so that a refusal comes at once, and writes when it has a result. An existing file is replaced only if it is empty, or
 * of the kind that the command writes, and never if it is one of the command's inputs.
 */

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import {
  type BigIntStats,
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  openSync,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { decodeText } from '../../shared/simulation/formats/text.ts';
import { removeFile, renamePath, retryWhileHeld } from '../common/held-files.ts';
import { exitCodes, Failure, isSystemError, lackOf, reasonOf } from './failure.ts';
import { readStart } from './input.ts';
import type { LongTask } from './long-task.ts';
import { findRealFile, findRealFolder, isLink } from './real-path.ts';
import type { Spool } from './spool.ts';

type Part = string | Uint8Array | Spool;
type Task = Pick<LongTask, 'releaseInterrupts'>;

export interface FileKind {
  /** With its article, as in "a history". */
  readonly noun: string;
  /**
   * Whether Lockstep wrote this file. `start` is its first megabyte as text, with
   * `\n` for `\r\n`.
   */
  matches(start: string): boolean;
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
   */
  write(parts: readonly Part[], task?: Task): void;
}

/** The file must stay as it is. */
export class ProtectedFile extends Failure {
  constructor(message: string) {
    super(message, exitCodes.usage);
  }
}

export function refuseForeignFile(path: string, { noun }: FileKind): never {
  throw new ProtectedFile(
    `${path} exists, and is not ${noun} that Lockstep wrote, or it has been edited. Choose another name, or delete the file first.`,
  );
}

const maxStartBytes = 1024 * 1024;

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
    const write = keepsHardLinks ? writeInPlace : replaceFile;
    return {
      path,
      realPath,
      hadContent,
      folder,
      write: (parts) => orFail(path, exitCodes.failed, () => write(realPath, parts)),
    };
  });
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
  return {
    path,
    realPath: path,
    hadContent: false,
    folder: undefined,
    write(parts, task) {
      task?.releaseInterrupts();
      orFail(path, exitCodes.failed, () => writeAndClose(file, parts));
    },
  };
}

const temporaryFileIn = (folder: string): string => join(folder, `.lockstep-${randomUUID()}`);

/**
 * Returns the nearest folder above `path` that exists. If no file can be created there, only a file that exists can be
 * written. This is tried out, because `access` ignores the permissions of Windows.
 */
function findWritableFolder(path: string, fileExists: boolean): string | undefined {
  const folder = dirname(path);
  if (folder !== path && !existsSync(folder)) return findWritableFolder(folder, fileExists);
  try {
    const temporary = temporaryFileIn(folder);
    closeSync(openSync(temporary, 'wx'));
    removeFile(temporary);
    return folder;
  } catch (error) {
    if (fileExists) return undefined;
    throw error;
  }
}

/**
 * Creates the folder with the real path `path`, and its parents. Throws if a part of the path has become a link. Node's
 * own `recursive` option loops for ever in a place such as /proc, where creating a folder fails with ENOENT.
 */
function createFolder(path: string): void {
  if (dirname(path) !== path) createFolder(dirname(path));
  if (isLink(path)) throw new Error(`${path} is a link`);
  if (existsSync(path)) return;
  try {
    mkdirSync(path);
  } catch (error) {
    // Another command may have created it in the meantime.
    if (!existsSync(path)) throw error;
  }
}

/**
 * Creates or replaces the regular file at the real path `path`, and keeps its mode and owner. The content goes to a new
 * file beside it, which is then renamed. If the system refuses that, as for a file of another user or one that is
 * mounted into a container, the file is written in place.
 */
function replaceFile(path: string, parts: readonly Part[]): void {
  createFolder(dirname(path));
  if (isLink(path)) removeFile(path);
  const old = statSync(path, { throwIfNoEntry: false });
  if (old?.isFile() === false) throw new Error('it is not a regular file');
  const temporary = temporaryFileIn(dirname(path));
  try {
    const file = openSync(temporary, 'wx', old === undefined ? 0o666 : 0o600);
    try {
      if (old !== undefined) {
        fchownSync(file, old.uid, old.gid);
        fchmodSync(file, old.mode);
      }
      writeParts(file, parts);
      // Otherwise a power cut could leave an empty file under the final name.
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    // A file that is mounted into a container is always busy.
    renamePath(temporary, path, ['EBUSY']);
  } catch (error) {
    if (existsSync(temporary)) removeFile(temporary);
    if (!isSystemError(error) || !refusalCodes.includes(error.code ?? '')) throw error;
    writeInPlace(path, parts);
  }
}

const refusalCodes = ['EPERM', 'EACCES', 'EROFS', 'EBUSY', 'EINVAL', 'ENOTSUP', 'ENOSYS', 'EXDEV'];

function writeInPlace(path: string, parts: readonly Part[]): void {
  const file = retryWhileHeld(() => openSync(path, 'w'), ['EACCES']);
  writeAndClose(file, parts);
}

function writeAndClose(file: number, parts: readonly Part[]): void {
  try {
    writeParts(file, parts);
  } finally {
    closeSync(file);
  }
}

function writeParts(file: number, parts: readonly Part[]): void {
  for (const part of parts)
    for (const chunk of typeof part === 'string' || part instanceof Uint8Array ? [Buffer.from(part)] : part.chunks())
      for (let written = 0; written < chunk.length; ) written += writeSync(file, chunk, written);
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
      [batch, characters] = [[], 0];
      await (process.stdout.writableNeedDrain ? once(process.stdout, 'drain') : setImmediate());
    }
  if (batch.length > 0) console.log(batch.join('\n'));
}
