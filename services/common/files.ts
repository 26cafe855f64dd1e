/** Checks the files that a node needs before it starts. Each error message says how to fix the problem. */
import { accessSync, constants, existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';

const keyBytes = 32;

/** Returns the cluster key, or an error message. */
export function readKey(file: string): Buffer | string {
  const remedy = 'create one key for all nodes: with the same KEY_FILE, run node services/node/key.ts';
  try {
    const key = readFileSync(file);
    return key.length === keyBytes ? key : `has ${key.length} bytes, but a key has ${keyBytes}; ${remedy}`;
  } catch (error) {
    return `${describeFileError(error)}; ${remedy}`;
  }
}

/**
 * Returns an error message if the directory is not writable. Creates the directory if it is missing and its parent
 * exists.
 */
export function checkWritable(directory: string): string | undefined {
  try {
    if (!existsSync(directory)) mkdirSync(directory);
    if (!statSync(directory).isDirectory()) return 'is not a directory';
    accessSync(directory, constants.W_OK);
    return undefined;
  } catch (error) {
    return `${describeFileError(error)}; set STATE_DIR to a writable directory with free space`;
  }
}

export const isDiskFull = (error: unknown): boolean =>
  ['ENOSPC', 'EDQUOT'].includes((error as NodeJS.ErrnoException).code ?? '');

/** Describes a file system error as a phrase that follows the path. */
export function describeFileError(error: unknown): string {
  const code = (error as NodeJS.ErrnoException).code;
  if (code === 'ENOENT') return 'does not exist';
  if (code === 'EACCES' || code === 'EPERM') return 'is not accessible to this program';
  if (code === 'ENOTDIR' || code === 'EEXIST') return 'is not a directory';
  if (isDiskFull(error)) return 'has no space left';
  if (code === 'EROFS') return 'is read-only';
  return `cannot be used (${code})`;
}

/** Returns false also if the path cannot be read. */
export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}
