/** The launcher's side of the run files. A command that only reads them does not load this. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeUnlessHeld, renamePath } from '../common/held-files.ts';
import { isAlive, listClusterFolders, type RunFile, runFileIn } from './run-file.ts';

export function writeRunFile(clusterFolder: string, run: RunFile): void {
  const file = runFileIn(clusterFolder);
  writeFileSync(`${file}.new`, `${JSON.stringify(run)}\n`, { mode: 0o600 });
  renamePath(`${file}.new`, file);
}

/** Removes the folders of clusters whose launcher was killed before it could clean up. */
export function removeStaleClusters(folder: string): void {
  for (const { name, pid } of listClusterFolders(folder)) if (!isAlive(pid)) removeUnlessHeld(join(folder, name));
}
