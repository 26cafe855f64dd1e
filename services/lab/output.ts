/**
 * Output files that a command writes when it finishes. They are opened before the command starts, so that a file that is not writable is reported
 * before a long run. If the write itself fails, the command still prints its results.
 */
import { type BigIntStats, closeSync, fstatSync, ftruncateSync, openSync, statSync, writeSync } from 'node:fs';
import { Failure, reasonOf, usageFailure } from './failure.ts';

export interface Output {
  /** Returns the error message if the write fails. */
  write(text: string): string | undefined;
}

/**
 * Throws if `output` and `input` are the same file, even through different paths, a symbolic link or a hard link. A number is a file descriptor, such
 * as that of a redirected standard stream.
 */
export function refuseToOverwrite(input: string | number, output: string | number): void {
  const [read, written] = [input, output].map(statOf);
  // A terminal or a pipe may be both input and output. Files cannot be compared on a file system that reports every inode number as 0.
  if (read?.isFile() !== true || read.ino === 0n || read.dev !== written?.dev || read.ino !== written.ino) return;
  throw usageFailure(`${typeof output === 'string' ? output : 'standard output'} is also the input, which would be lost. Write to another file.`);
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
  let file: number;
  try {
    // Do not truncate yet, so that the old content survives a failed run.
    file = openSync(path, 'a');
    // Some devices, such as /dev/full, reject even an empty write.
    writeSync(file, '');
  } catch (error) {
    throw new Failure(formatError(error));
  }
  return {
    write(text) {
      try {
        truncate(file);
        for (let rest = Buffer.from(text); rest.length > 0; ) rest = rest.subarray(writeSync(file, rest));
        closeSync(file);
        return undefined;
      } catch (error) {
        return formatError(error);
      }
    },
  };
}

/** Pipes and devices cannot be truncated. */
function truncate(file: number): void {
  try {
    ftruncateSync(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error;
  }
}
