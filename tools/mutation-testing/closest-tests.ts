/** Chooses the tests for a source file, by their paths and their imports. */
import { posix } from 'node:path';
import { importsOf, type Sources } from '../../test/helpers/architecture/sources.ts';

/** For each file, the files that load it. */
export type Importers = ReadonlyMap<string, readonly string[]>;

export function findImporters(sources: Sources): Importers {
  const importers = new Map<string, readonly string[]>();
  for (const [path, text] of sources)
    for (const { target, relative, typeOnly } of importsOf(path, text))
      if (relative && !typeOnly) importers.set(target, [...(importers.get(target) ?? []), path]);
  return importers;
}

/** The number of imports from each file that loads `file`. */
function distancesTo(file: string, importers: Importers): ReadonlyMap<string, number> {
  const distances = new Map([[file, 0]]);
  for (const [path, distance] of distances)
    for (const importer of importers.get(path) ?? [])
      if (!distances.has(importer)) distances.set(importer, distance + 1);
  return distances;
}

const nameOf = (path: string): string => path.replace(/^test\//, '').replace(/\.[^/]*$/, '');
const isQuick = (test: string): boolean => !/\.(?:slow|integration)\.test\./.test(test);
const maxCloseQuickTests = 20;

/**
 * Both lists have the quick tests first, and among those the closest. A slow test is `close` only if it is named after
 * the file or its folder, or imports it. A test on real processes must have the name of the file.
 */
export function chooseTests(
  file: string,
  tests: readonly string[],
  importers: Importers,
): Readonly<Record<'close' | 'other', readonly string[]>> {
  const distances = distancesTo(file, importers);
  const folder = posix.dirname(file);
  const hasSameName = (test: string): boolean => nameOf(test) === nameOf(file);
  const isDirect = (test: string): boolean =>
    hasSameName(test) ||
    nameOf(test) === folder ||
    posix.dirname(nameOf(test)) === nameOf(file) ||
    distances.get(test) === 1;
  const countSharedNames = (test: string): number =>
    [...nameOf(file).split('/'), ''].findIndex((name, i) => name !== nameOf(test).split('/')[i]);
  const distanceOf = (test: string): number => distances.get(test) ?? distances.size + 1;
  // A test that compares the mutation lists with the source fails for every mutant in them.
  const listReaders = distancesTo('tools/mutation-testing/list.ts', importers);
  const related = tests
    .filter((test) => !listReaders.has(test))
    .filter((test) =>
      test.includes('.integration.')
        ? hasSameName(test)
        : isDirect(test) || distances.has(test) || posix.dirname(test) === `test/${folder}`,
    )
    .toSorted(
      (a, b) =>
        Number(isQuick(b)) - Number(isQuick(a)) ||
        Number(isDirect(b)) - Number(isDirect(a)) ||
        countSharedNames(b) - countSharedNames(a) ||
        distanceOf(a) - distanceOf(b) ||
        a.localeCompare(b),
    );
  const close = related.filter((test, i) => (isQuick(test) ? i < maxCloseQuickTests : isDirect(test)));
  return { close, other: related.filter((test) => !close.includes(test)) };
}
