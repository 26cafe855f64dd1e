import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Release {
  readonly version: string;
  readonly commit: string;
}

export const interfaceFile = join(import.meta.dirname, '../fixtures/interface.json');

/** It has the names that its user docs show. `npm run record-release` replaces it. */
export const newestRelease: Release & { readonly names: readonly string[] } = JSON.parse(
  readFileSync(interfaceFile, 'utf8'),
);

/**
 * The releases that stored a sample of every format, oldest first. `released-files.ts` reads their files. A later release
 * stores only new versions of a format, and has no row.
 */
const releases: readonly Release[] = [
  { version: 'pre-release', commit: '0913cc4' },
  { version: '0.1.0', commit: '86be207' },
  { version: '0.2.0', commit: '6ff4177' },
  { version: '0.3.0', commit: '9d941c63' },
  { version: '0.4.0', commit: '690dceca' },
  { version: '0.5.0', commit: '8d7ef3b7' },
  { version: '0.6.0', commit: 'd0694a04' },
  { version: '0.7.0', commit: '729c4230' },
  { version: '0.8.0', commit: 'afb936a7' },
  { version: '0.9.0', commit: '87fdd1d8' },
  { version: '0.10.0', commit: '4060a250' },
  { version: '0.11.0', commit: 'fe395f69' },
  { version: '0.12.0', commit: '9c3a22d1' },
  { version: '0.13.0', commit: 'b276c2f4' },
  { version: '0.14.0', commit: '9ab0245d' },
];

/**
 * That release and all later ones. A test names the first release that has its kind of file, and so fails if a later
 * one lacks the file.
 */
export function releasesSince(version: string): readonly Release[] {
  const first = releases.findIndex((release) => release.version === version);
  if (first === -1) throw new Error(`there is no release ${version}`);
  return releases.slice(first);
}

export const commitsSince = (version: string): readonly string[] => releasesSince(version).map(({ commit }) => commit);
