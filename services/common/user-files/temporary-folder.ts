/** A folder for the files of a benchmark, for skeletons, or for the copy of a submission. */

import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { printable } from '../../../shared/core/text/printable.ts';
import { reasonOf } from '../cli/failure.ts';
import { removePath } from '../held-files.ts';
import { temporaryFolderVariable } from '../platform.ts';

/** Calls `use` with the real path of an empty folder. The folder is removed afterwards, or when this process exits. */
export async function withTemporaryFolder<Result>(
  purpose: 'bench' | 'check' | 'grade',
  use: (folder: string) => Promise<Result>,
): Promise<Result> {
  let folder: string;
  try {
    folder = realpathSync(mkdtempSync(join(tmpdir(), `lockstep-${purpose}-`)));
  } catch (error) {
    throw new Error(
      `no folder can be created in ${tmpdir()}: ${reasonOf(error)}. Set ${temporaryFolderVariable} to a writable folder`,
    );
  }
  const remove = (): void => removeTemporaryFolder(folder);
  // A second Ctrl-C exits at once.
  process.on('exit', remove);
  try {
    return await use(folder);
  } finally {
    process.off('exit', remove);
    remove();
  }
}

/** A failure is only reported, because the work in the folder is done. */
export function removeTemporaryFolder(folder: string): void {
  try {
    removePath(folder);
  } catch (error) {
    console.error(printable(`${folder} cannot be removed: ${reasonOf(error)}`));
  }
}
