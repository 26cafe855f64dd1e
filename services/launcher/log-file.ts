/**
 * Rotates the log file of a cluster process, as a container runtime would.
 *
 * The process holds the file open and only appends. So the file is copied and then truncated in place; a line that is
 * printed between the two steps may be lost.
 */
import { copyFileSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { removeUnlessHeld } from '../common/held-files.ts';

const maxLogBytes = 5 * 1024 * 1024;

/** Empties the file if it exceeds `maxBytes`. Its content is kept as `FILE.1` until the next rotation. */
export function rotateLog(file: string, maxBytes = maxLogBytes): void {
  if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) <= maxBytes) return;
  const attempt = (change: () => void): boolean => {
    try {
      change();
      return true;
    } catch {
      return false;
    }
  };
  // On a full disk, discard the old log instead of filling the disk further. A failure here must not stop the cluster.
  if (!attempt(() => copyFileSync(file, `${file}.1`))) removeUnlessHeld(`${file}.1`);
  attempt(() => truncateSync(file));
}

export function readLastLines(file: string, count: number): readonly string[] {
  try {
    return readFileSync(file, 'utf8').trimEnd().slice(-8_192).split('\n').slice(-count);
  } catch {
    return [];
  }
}
