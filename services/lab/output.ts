/**
 * Output files that a command writes when it finishes. They are opened before the command starts, so that a file that
 * is not writable is reported before a long run. If the write itself fails, the file keeps its old content, and the
 * command still prints its results.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import {
  accessSync,
  type BigIntStats,
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  realpathSync,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isFolder } from '../common/files.ts';
import { removeFile, renamePath, retryWhileHeld } from '../common/held-files.ts';
import { exitCodes, Failure, isSystemError, lackOf, reasonOf, usageFailure } from './failure.ts';
import type { LongTask } from './long-task.ts';
import type { Spool } from './spool.ts';

type Part = string | Uint8Array | Spool;

export interface Output {
  readonly path: string;
  /** The folder of the file, if temporary files can be created there. */
  readonly folder: string | undefined;
  /**
   * Replaces the content by the parts, one after another. Returns the error message if the write fails. Within a
   * `task`, Ctrl-C waits until a file is replaced, so that no temporary file remains. It does not wait for a pipe or a
   * device, whose reader may never read.
   */
  write(parts: readonly (string | Spool)[], task?: Pick<LongTask, 'releaseInterrupts'>): string | undefined;
}

/**
 * Throws if `output` and `input` are the same file, even through different paths, a symbolic link or a hard link. A
 * number is a file descriptor, such as that of a redirected standard stream.
 */
export function refuseToOverwrite(input: string | number, output: string | number): void {
  const [read, written] = [input, output].map(statOf);
  // A terminal or a pipe may be both input and output. Files cannot be compared on a file system that reports every
  // inode number as 0.
  if (read?.isFile() !== true || read.ino === 0n || read.dev !== written?.dev || read.ino !== written.ino) return;
  throw usageFailure(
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

export function openOutput(path: string): Output {
  const formatError = (error: unknown): string => `${path} cannot be written: ${reasonOf(error)}`;
  // Each system gives another error for a folder.
  if (isFolder(path)) throw new Failure(formatError('it is a folder'));
  const isNew = !existsSync(path);
  let file: number;
  try {
    // Do not truncate yet, so that the old content survives a failed run.
    file = openSync(path, 'a');
    // Some devices, such as /dev/full, reject even an empty write.
    writeSync(file, '');
  } catch (error) {
    throw new Failure(formatError(error), exitCodes.failed, lackOf(error));
  }
  const isRegularFile = fstatSync(file).isFile();
  const replaceable = findReplaceable(path, file);
  if (replaceable !== undefined) {
    closeSync(file);
    // A command that fails or is killed must not leave an empty file.
    if (isNew) removeFile(replaceable);
  }
  return {
    path,
    folder: replaceable && dirname(replaceable),
    write(parts, task) {
      if (!isRegularFile) task?.releaseInterrupts();
      try {
        if (replaceable === undefined) overwriteAndClose(file, parts);
        else replaceFile(replaceable, parts);
        return undefined;
      } catch (error) {
        return formatError(error);
      }
    },
  };
}

/**
 * Returns the real path if another file can take its place. That excludes devices, pipes, files with hard links, and
 * redirected streams.
 */
function findReplaceable(path: string, file: number): string | undefined {
  try {
    const stats = fstatSync(file);
    if (!stats.isFile() || stats.nlink !== 1 || /^\/(dev\/(std|fd\/)|proc\/)/.test(path)) return undefined;
    const real = realpathSync(path);
    accessSync(dirname(real), constants.W_OK);
    return real;
  } catch {
    return undefined;
  }
}

/**
 * Creates or replaces the regular file at the real path `path`, and keeps its mode and owner. The content goes to a new
 * file beside it, which is then renamed. If the system refuses that, as for a file of another user or one that is
 * mounted into a container, the file is written in place.
 */
export function replaceFile(path: string, parts: readonly Part[]): void {
  const temporary = join(dirname(path), `.lockstep-${randomUUID()}`);
  const old = statSync(path, { throwIfNoEntry: false });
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
    const file = retryWhileHeld(() => openSync(path, 'w'), ['EACCES']);
    overwriteAndClose(file, parts);
  }
}

const refusalCodes = ['EPERM', 'EACCES', 'EROFS', 'EBUSY', 'EINVAL', 'ENOTSUP', 'ENOSYS', 'EXDEV'];

function overwriteAndClose(file: number, parts: readonly Part[]): void {
  try {
    truncate(file);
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

/** Pipes and devices cannot be truncated. */
function truncate(file: number): void {
  try {
    ftruncateSync(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error;
  }
}
