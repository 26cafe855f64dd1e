/** Where `up` keeps its runs: in the user's application data, with one folder for each folder of the project. */

import { createHash } from 'node:crypto';
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  statSync,
  utimesSync,
} from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { isSystemError } from '../common/cli/failure.ts';
import { removeUnlessHeld, renamePath } from '../common/held-files.ts';
import { packageFolder } from '../common/package.ts';
import { findDataFolder } from '../common/platform.ts';
import { privateFolder } from './run-file.ts';

/** Returns the folder, which need not exist yet, or `undefined` for a user without a home folder. */
export function prepareRunsFolder(chosen: string | undefined): string | undefined {
  if (chosen !== undefined) return resolve(chosen);
  try {
    const folder = runsFolderOf(packageFolder);
    copyTemporaryRuns(privateFolder(), folder);
    return folder;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === 'uv_os_homedir') return undefined;
    throw error;
  }
}

/** An installed package belongs to the folder that it is installed in, because its own path may contain its version. */
export function runsFolderOf(packageFolder: string): string {
  // Only the native function gives the case that the names have on the disk.
  const project = realpathSync.native(packageFolder).replace(/[\\/]node_modules[\\/].*/, '');
  const digest = createHash('sha256').update(project).digest('hex').slice(0, 8);
  return join(findDataFolder(), 'runs', `${basename(project)}-${digest}`);
}

/**
 * Release 0.16.0 stored its runs in the temporary folder, in `runs-PORT`. They do not name their project, and that
 * release may still be in use, so each project gets a copy. A list beside them keeps a deleted copy from coming back.
 */
export function copyTemporaryRuns(temporaryFolder: string, folder: string): void {
  const list = join(temporaryFolder, 'copied-runs');
  for (const name of globSync('runs-*/*.jsonl', { cwd: temporaryFolder })) {
    const source = join(temporaryFolder, name);
    const copy = join(folder, basename(name));
    const draft = `${copy}.new`;
    try {
      const { size, mtime } = statSync(source);
      // A run that has grown is copied again.
      const line = `${copy} ${size}\n`;
      if (existsSync(list) && readFileSync(list, 'utf8').includes(line)) continue;
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      copyFileSync(source, draft);
      utimesSync(draft, mtime, mtime);
      renamePath(draft, copy);
      appendFileSync(list, line);
    } catch (error) {
      // The next start tries again. The console warns of a folder that is full or read-only.
      if (!isSystemError(error)) throw error;
      removeUnlessHeld(draft);
    }
  }
}
