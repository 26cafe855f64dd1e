/**
 * The files that the releases wrote. A name starts with the release's commit, as in `6ff4177/saved-run.json`, and from
 * 0.15.0 on with its version.
 *
 * `test/fixtures/released/RELEASE/SHA256SUMS` lists all files of a release. Equal files are stored once, under one of
 * their names, so only these functions see a whole release.
 */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';

export const releasedStore = join(import.meta.dirname, '../fixtures/released');

export const sha256 = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('hex');

/** The hash of each file under a folder, in the order of their relative paths. */
export function hashFiles(folder: string): ReadonlyMap<string, string> {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll('\\', '/'));
  return new Map(names.toSorted().map((name) => [name, sha256(readFileSync(join(folder, name)))]));
}

/** The recorded hash of each released file, by its name. */
export const releasedHashes: ReadonlyMap<string, string> = new Map(
  globSync('*/SHA256SUMS', { cwd: releasedStore }).flatMap((list) => {
    const lines = readFileSync(join(releasedStore, list), 'utf8').matchAll(/^(\w+) {2}(.+)$/gm);
    return Array.from(lines, ([, hash = '', name]) => [`${dirname(list)}/${name}`, hash] as const);
  }),
);

const allNames = [...releasedHashes.keys()];
const namesByHash = Map.groupBy(allNames, (name) => releasedHashes.get(name));

/** The path of a file with that content. It may have another name and other neighbours: see `copyReleasedFolder`. */
export function releasedPath(name: string): string {
  const equalNames = namesByHash.get(releasedHashes.get(name)) ?? [];
  const path = equalNames.map((each) => join(releasedStore, each)).find(existsSync);
  if (path === undefined) throw new Error(`there is no released file ${name}`);
  return path;
}

export const readReleased = (name: string): string => readFileSync(releasedPath(name), 'utf8');

export const readReleasedJson = (name: string) => JSON.parse(readReleased(name));

export const readReleasedLines = (name: string) =>
  readReleased(name)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

/** The names of the files and folders that match a pattern without `**`. Throws if there is none. */
export function releasedFiles(pattern: string): readonly string[] {
  const globs = pattern.split('/');
  let paths = allNames.map((name) => name.split('/')).filter((path) => path.length >= globs.length);
  // `matchesGlob` is slow, so it sees each distinct part of a path once.
  for (const [depth, glob] of globs.entries()) {
    const groups = [...Map.groupBy(paths, (path) => path[depth])];
    paths = groups.flatMap(([part = '', group]) => (posix.matchesGlob(part, glob) ? group : []));
  }
  if (paths.length === 0) throw new Error(`no released file matches ${pattern}`);
  return [...new Set(paths.map((path) => path.slice(0, globs.length).join('/')))].toSorted();
}

/** The relative paths of all files in a release, or in one of its folders. Throws if there is none. */
export function listReleasedFolder(folder: string): readonly string[] {
  const names = allNames.filter((name) => name.startsWith(`${folder}/`));
  if (names.length === 0) throw new Error(`there is no released folder ${folder}`);
  return names.map((name) => name.slice(folder.length + 1));
}

/** Writes all files of a release, or of one of its folders, into `target`, and returns `target`. */
export function copyReleasedFolder(folder: string, target: string): string {
  for (const name of listReleasedFolder(folder)) cpSync(releasedPath(`${folder}/${name}`), join(target, name));
  return target;
}
