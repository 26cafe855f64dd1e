/** Replaces the content of a regular file, so that the old content survives a failure such as a full disk. */
import { randomUUID } from 'node:crypto';
import {
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { isSystemError } from '../cli/failure.ts';
import { removeFile, renamePath, retryWhileHeld } from '../held-files.ts';
import { isLink } from './real-path.ts';
import type { Spool } from './spool.ts';

export type Part = string | Uint8Array | Pick<Spool, 'chunks'>;

const temporaryFileIn = (folder: string): string => join(folder, `.lockstep-${randomUUID()}`);

/**
 * Returns the nearest folder above `path` that exists. If no file can be created there, only a file that exists can be
 * written. This is tried out, because `access` ignores the permissions of Windows.
 */
export function findWritableFolder(path: string, fileExists: boolean): string | undefined {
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
 * mounted into a container, the file is written in place. `beforeChange` is called at the last moment at which the
 * file has its old content, and again before a second attempt.
 */
export function replaceFile(path: string, parts: readonly Part[], beforeChange: () => void): void {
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
    beforeChange();
    // A file that is mounted into a container is always busy.
    renamePath(temporary, path, ['EBUSY']);
  } catch (error) {
    if (existsSync(temporary)) removeFile(temporary);
    if (!isSystemError(error) || !refusalCodes.includes(error.code ?? '')) throw error;
    writeInPlace(path, parts, beforeChange);
  }
}

const refusalCodes = ['EPERM', 'EACCES', 'EROFS', 'EBUSY', 'EINVAL', 'ENOTSUP', 'ENOSYS', 'EXDEV'];

/** The content is first appended, to find out whether the disk has room for it. */
export function writeInPlace(path: string, parts: readonly Part[], beforeChange: () => void): void {
  beforeChange();
  const file = retryWhileHeld(() => openSync(path, constants.O_WRONLY | constants.O_CREAT), ['EACCES']);
  try {
    let { size } = fstatSync(file);
    try {
      if (size > 0) writeParts(file, parts, size);
      size = writeParts(file, parts, 0);
    } finally {
      ftruncateSync(file, size);
    }
  } finally {
    closeSync(file);
  }
}

/** A chunk is valid only until the next one is requested. */
export function* chunksOf(parts: readonly Part[]): Generator<Uint8Array> {
  for (const part of parts)
    if (typeof part === 'string') yield Buffer.from(part);
    else if (part instanceof Uint8Array) yield part;
    else yield* part.chunks();
}

/** Writes at the position `start`, or else at the file's own position. Returns the number of bytes. */
export function writeParts(file: number, parts: readonly Part[], start?: number): number {
  let total = 0;
  for (const chunk of chunksOf(parts))
    for (let rest = chunk; rest.length > 0; ) {
      const count = writeSync(file, rest, 0, rest.length, start === undefined ? null : start + total);
      rest = rest.subarray(count);
      total += count;
    }
  return total;
}
