/** Creates the folders of output files. */
import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * Also creates missing parents. Node's own `recursive` option is not used: it loops for ever in a place such as /proc, where creating a folder fails
 * with ENOENT.
 */
export function createFolder(path: string): void {
  if (existsSync(path)) return;
  if (dirname(path) !== path) createFolder(dirname(path));
  try {
    mkdirSync(path);
  } catch (error) {
    // Another check may have created it in the meantime.
    if (!existsSync(path)) throw error;
  }
}
