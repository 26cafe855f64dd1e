/**
 * Files that a verb writes when it is done. They are opened before it begins, so that nobody waits for a long run to hear that its
 * history cannot be kept; and where the writing itself fails, what was found is printed all the same.
 */
import { type BigIntStats, closeSync, fstatSync, ftruncateSync, openSync, statSync, writeSync } from 'node:fs';
import { Failure, misused, reasonOf } from './failure.ts';

export interface Output {
  /** What went wrong, where something did. */
  write(text: string): string | undefined;
}

/**
 * Throws if `output` is the file `input`, however the two are named: by another spelling, a symbolic link or a hard link. A number is a
 * file descriptor, such as that of a redirected standard stream.
 */
export function refuseToOverwrite(input: string | number, output: string | number): void {
  const [read, written] = [input, output].map(statOf);
  // A terminal or a pipe can be both, and some file systems report no inode numbers.
  if (read?.isFile() !== true || read.ino === 0n || read.dev !== written?.dev || read.ino !== written.ino) return;
  throw misused(`${typeof output === 'string' ? output : 'standard output'} is also the input, which would be lost. Write to another file.`);
}

/** `undefined` if there is no such file. Reading or writing it reports the reason. */
function statOf(file: string | number): BigIntStats | undefined {
  try {
    return typeof file === 'number' ? fstatSync(file, { bigint: true }) : statSync(file, { bigint: true });
  } catch {
    return undefined;
  }
}

export function openOutput(path: string): Output {
  const failed = (error: unknown): string => `${path} cannot be written: ${reasonOf(error)}`;
  let file: number;
  try {
    // Not emptied yet: if the run fails, what stood there is still there.
    file = openSync(path, 'a');
    // A device may take nothing, not even nothing.
    writeSync(file, '');
  } catch (error) {
    throw new Failure(failed(error));
  }
  return {
    write(text) {
      try {
        emptied(file);
        for (let rest = Buffer.from(text); rest.length > 0; ) rest = rest.subarray(writeSync(file, rest));
        closeSync(file);
        return undefined;
      } catch (error) {
        return failed(error);
      }
    },
  };
}

/** Pipes and devices have no length. */
function emptied(file: number): void {
  try {
    ftruncateSync(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error;
  }
}
