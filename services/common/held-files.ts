/**
 * Renames and removes files that another program may hold. Windows refuses both while a virus scanner or the search
 * indexer has the file open, and so does a shared folder on any system. Such a refusal is tried again for some seconds.
 * The last error is thrown unchanged.
 */
import { renameSync, rmSync, unlinkSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { blockThread } from './block-thread.ts';

/** A folder is not empty as long as a removed file in it is still open. */
const refusalCodes: readonly unknown[] = ['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY'];

export const isRefusal = (error: unknown): boolean => refusalCodes.includes((error as NodeJS.ErrnoException).code);

/** About five seconds in all. Attempts are counted, so that a process that was paused meanwhile does not give up. */
const maxAttempts = 220;
const maxWaitMs = 25;

/** Returns the time until the next attempt, or throws the error if there is none. */
function waitMsAfter(error: unknown, attempt: number): number {
  if (!isRefusal(error) || attempt >= maxAttempts) throw error;
  return Math.min(attempt, maxWaitMs);
}

/** Blocks the thread between the attempts. An error with one of `lastingCodes` is thrown at once. */
export function retryWhileHeld<Result>(operation: () => Result, lastingCodes: readonly unknown[] = []): Result {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return operation();
    } catch (error) {
      if (lastingCodes.includes((error as NodeJS.ErrnoException).code)) throw error;
      blockThread(waitMsAfter(error, attempt));
    }
  }
}

export async function retryInBackground(operation: () => Promise<void>): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await operation();
    } catch (error) {
      await setTimeout(waitMsAfter(error, attempt));
    }
  }
}

/** Replaces a file at `to`. */
export const renamePath = (from: string, to: string, lastingCodes?: readonly string[]): void =>
  retryWhileHeld(() => renameSync(from, to), lastingCodes);

const removeOnce = (path: string): void => rmSync(path, { recursive: true, force: true });

/** Removes a file, a link, or a folder with its contents, if it exists. */
export const removePath = (path: string): void => retryWhileHeld(() => removeOnce(path));

/** Like `removePath` for a file or a link. It fails for a folder, which may have a user's work. */
export function removeFile(path: string): void {
  try {
    retryWhileHeld(() => unlinkSync(path));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}

/** For a clean-up that a later one repeats. It tries once, and returns whether the path is gone. */
export function removeUnlessHeld(path: string): boolean {
  try {
    removeOnce(path);
    return true;
  } catch {
    return false;
  }
}
