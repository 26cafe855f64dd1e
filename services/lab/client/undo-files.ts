/** Stores the pending undo of each node in a file, so that concurrent commands see each other's faults. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeFile } from '../../common/held-files.ts';
import { privateFolder } from '../../launcher/run-file.ts';
import type { PendingUndo, UndoStore } from '../../launcher/timed-faults.ts';

/** `idOf` gives a key that is unique to the node and its cluster, so that a new cluster starts without faults. */
export function createFileUndoStore(idOf: (node: string) => string): UndoStore {
  const pathOf = (node: string): string => join(privateFolder(), `undo-${idOf(node)}.json`);
  return {
    get(node) {
      try {
        return JSON.parse(readFileSync(pathOf(node), 'utf8')) as PendingUndo;
      } catch {
        return undefined;
      }
    },
    set: (node, pending) => writeFileSync(pathOf(node), JSON.stringify(pending)),
    delete: (node) => removeFile(pathOf(node)),
  };
}
