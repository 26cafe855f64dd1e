/**
 * Writes a report file that is replaced many times. A reader always sees a complete report, old or new, even if Lockstep is killed during a write.
 */
import { existsSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { reasonOf, usageFailure } from '../failure.ts';
import { createFolder } from './folders.ts';

export function replaceFile(path: string, text: string): void {
  let temporary: string | undefined;
  try {
    // The rename below would replace a device file or a symbolic link itself. So a device file is rejected, and a link is resolved first.
    if (existsSync(path) && !statSync(path).isFile()) throw new Error('it is not a regular file');
    const target = existsSync(path) ? realpathSync(path) : path;
    createFolder(dirname(target));
    temporary = `${target}.${process.pid}.tmp`;
    writeFileSync(temporary, text, { flush: true });
    renameSync(temporary, target);
  } catch (error) {
    if (temporary !== undefined && existsSync(temporary)) rmSync(temporary);
    throw usageFailure(`${path} cannot be written: ${reasonOf(error)}`);
  }
}
