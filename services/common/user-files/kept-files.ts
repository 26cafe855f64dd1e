/** Compares the content of a file that is about to be replaced, and keeps a copy of it. */
import { createHash } from 'node:crypto';
import { closeSync, constants, fstatSync, fsyncSync, lstatSync, openSync, readSync } from 'node:fs';
import { join, parse } from 'node:path';
import { isSystemError, reasonOf } from '../cli/failure.ts';
import { removeFile, retryWhileHeld } from '../held-files.ts';
import { chunksOf, type Part, writeParts } from './replace-file.ts';

const chunkBytes = 256 * 1024;

export function digestOf(parts: readonly Part[]): string {
  const hash = createHash('sha256');
  for (const chunk of chunksOf(parts)) hash.update(chunk);
  return hash.digest('base64');
}

/** Returns `undefined` if there is no such file. */
export function digestOfFile(path: string): string | undefined {
  if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return undefined;
  return withFile(path, (file) => digestOf([contentOf(file)]));
}

/**
 * Copies `scores.csv` to `scores-old.csv`, or else to `scores-old-2.csv` and so on, and returns that path. It takes no
 * path that exists or is `reserved`. The file is not renamed, because it may be mounted or have hard links.
 */
export function keepCopy(path: string, reserved: ReadonlySet<string>): string {
  const { dir, name, ext } = parse(path);
  for (let number = 1; ; number += 1) {
    const copy = join(dir, `${name}-old${number === 1 ? '' : `-${number}`}${ext}`);
    if (reserved.has(copy) || lstatSync(copy, { throwIfNoEntry: false }) !== undefined) continue;
    try {
      withFile(path, (file) => copyTo(copy, file));
      return copy;
    } catch (error) {
      if (isSystemError(error) && error.code === 'EEXIST') continue;
      throw new Error(`it may have your edits, and no copy can be kept beside it (${reasonOf(error)})`);
    }
  }
}

/** The path that `keepCopy` has copied to `path`. Any other path stays as it is. */
export const originalOf = (path: string): string => path.replace(/-old(?:-\d+)?(?=(?:\.\w+)?$)/, '');

function copyTo(path: string, source: number): void {
  const file = openSync(path, 'wx', fstatSync(source).mode & 0o666);
  try {
    try {
      writeParts(file, [contentOf(source)]);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
  } catch (error) {
    removeFile(path);
    throw error;
  }
}

/**
 * Opens the file for writing too, and so waits for a program that locks it, such as Excel. That program may still save
 * an edit before it lets go.
 */
function withFile<Result>(path: string, read: (file: number) => Result): Result {
  const file = retryWhileHeld(() => openSync(path, constants.O_RDWR | constants.O_NOFOLLOW), ['EACCES']);
  try {
    if (!fstatSync(file).isFile()) throw new Error('it is not a regular file');
    return read(file);
  } finally {
    closeSync(file);
  }
}

const contentOf = (file: number): Part => ({
  *chunks() {
    const buffer = Buffer.allocUnsafe(chunkBytes);
    for (let count = readSync(file, buffer); count > 0; count = readSync(file, buffer)) yield buffer.subarray(0, count);
  },
});
