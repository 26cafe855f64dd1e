/** Writes a report that is replaced many times. A reader sees the old report or the new one, also if Lockstep is killed. */
import { existsSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { reasonOf, usageFailure } from '../failure.ts';
import { createFolder } from './folders.ts';

export function replaceFile(path: string, text: string): void {
  let temporary: string | undefined;
  try {
    // Renaming would replace a device or a symbolic link itself.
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
