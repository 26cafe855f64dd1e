/**
 * Remembers what Lockstep last wrote to each path, so that it can tell whether a file has been edited since. The record
 * is a file in the user's cache, with one line for each write: the digest of the path, and that of the content. If the
 * record is lost or cannot be written, a later command only keeps a file that it could have replaced.
 */
import { hash } from 'node:crypto';
import { appendFileSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCacheFolder } from '../platform.ts';

/** A record of this size has about 12,000 lines. */
export const maxRecordBytes = 1024 * 1024;
/** A full record is cut to the paths that were written last. */
const pathsAfterCut = 8_000;

/** The last digest for each real path. It serves a command that cannot write the record, as in a container. */
const writtenByThisProcess = new Map<string, string>();

const findRecord = (): string => join(findCacheFolder(), 'written-files');
const keyOf = (realPath: string): string => hash('sha256', realPath, 'base64');

/** The newest line comes first. */
const readLines = (record: string): readonly string[] => readFileSync(record, 'utf8').split('\n').reverse();

export function wasWrittenLast(realPath: string, digest: string): boolean {
  if (writtenByThisProcess.get(realPath) === digest) return true;
  const key = keyOf(realPath);
  try {
    return readLines(findRecord()).find((line) => line.startsWith(key)) === `${key} ${digest}`;
  } catch {
    return false;
  }
}

export function rememberWrite(realPath: string, digest: string): void {
  writtenByThisProcess.set(realPath, digest);
  try {
    const record = findRecord();
    mkdirSync(findCacheFolder(), { recursive: true, mode: 0o700 });
    // Commands that run at the same time can all append. The line break comes first, to end a line that was cut off.
    appendFileSync(record, `\n${keyOf(realPath)} ${digest}`, { mode: 0o600 });
    if (statSync(record).size > maxRecordBytes) cut(record);
  } catch {
    // The output itself is written.
  }
}

function cut(record: string): void {
  const linesByPath = Map.groupBy(readLines(record), (line) => line.split(' ')[0]);
  const newest = [...linesByPath.values()].slice(0, pathsAfterCut).map(([line]) => line);
  writeFileSync(record, newest.reverse().join('\n'));
}
