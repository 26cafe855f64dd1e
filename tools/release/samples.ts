import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { releasedHashes, releasedPath, sha256 } from '../../test/helpers/released-files.ts';
import type { Files, StoredFormat } from './formats.ts';

/** Returns a sample that this build has written, or no files if its version already has one. */
export async function writeMissingSample({ pattern, versionOf, write }: StoredFormat, scratch: string): Promise<Files> {
  const files = await write(mkdtempSync(join(scratch, 'sample-')));
  const [, sample] = Object.entries(files).find(([name]) => posix.matchesGlob(name, pattern)) ?? [];
  if (sample === undefined) throw new Error(`no file of the sample matches ${pattern}`);
  // A new format has none.
  const names = [...releasedHashes.keys()].filter((name) => posix.matchesGlob(name, `*/${pattern}`));
  const stored = names.map((name) => versionOf(readFileSync(releasedPath(name))));
  return stored.includes(versionOf(Buffer.from(sample))) ? {} : files;
}

/** Lists all files in the folder's `SHA256SUMS`, and writes those whose content is new. Replaces no file. */
export function storeSamples(files: Files, folder: string): void {
  const known = new Set(releasedHashes.values());
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    const hash = sha256(content);
    mkdirSync(dirname(path), { recursive: true });
    if (!known.has(hash)) writeFileSync(path, content, { flag: 'wx' });
    known.add(hash);
    appendFileSync(join(folder, 'SHA256SUMS'), `${hash}  ${name}\n`);
  }
}
