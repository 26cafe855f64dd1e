/**
 * Writes a report file that is replaced many times. A reader always sees a complete report, old or new, even if Lockstep is killed during a write,
 * unless the system allows only writing in place.
 */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { reasonOf, usageFailure } from '../failure.ts';
import { replaceFile } from '../output.ts';
import { createFolder } from './folders.ts';

export function writeReportFile(path: string, text: string): void {
  try {
    // `replaceFile` would replace a device file or a symbolic link itself. So a device file is rejected, and a link is resolved first.
    if (existsSync(path) && !statSync(path).isFile()) throw new Error('it is not a regular file');
    const target = existsSync(path) ? realpathSync(path) : path;
    createFolder(dirname(target));
    replaceFile(target, [text]);
  } catch (error) {
    throw usageFailure(`${path} cannot be written: ${reasonOf(error)}`);
  }
}
