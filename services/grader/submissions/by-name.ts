/** Finds the files whose names fit the lecturer's command best. */

import { posix } from 'node:path';
import { mainFileName } from '../../../shared/teaching/assignments/folder/fields.ts';
import { isSourceName } from '../../common/program/start-failure.ts';
import { listSkeletonVersions } from '../../starter/skeleton-versions.ts';
import { stemOf } from './entries.ts';
import { isLibrary, simplifyName } from './file-names.ts';
import { isNamedAfterTask } from './labs.ts';

/** A larger file is data, and is not read. */
export const maxSourceBytes = 2e6;

const isBelow = (folder: string, path: string): boolean => folder === '.' || path.startsWith(`${folder}/`);

interface Candidates {
  readonly candidates: readonly string[];
  /** Other versions of the only candidate. */
  readonly unused: readonly string[];
}

/** A program calls `run` of the library, or has a main function, or reads its input itself. */
export const looksLikeProgram = (source: string): boolean =>
  /^[ \t]*(?:lockstep\.)?run\(|\b(?:void|int|func|fn) main\s*\(|\bstdin\b/m.test(source);

/** Returns a function that says whether a file is a skeleton in which at most white space has changed. */
export function matchSkeletons(
  skeletons: readonly string[],
  sourceOf: (path: string) => string,
): (path: string) => boolean {
  const withoutSpaces = (text: string): string => text.replaceAll(/[^!-~]/g, '');
  const texts = new Set(skeletons.flatMap(listSkeletonVersions).map(withoutSpaces));
  return (path) => isSourceName(simplifyName(path)) && texts.has(withoutSpaces(sourceOf(path)));
}

/**
 * A skeleton is not graded if the submission has another program. A student may also work in the folder of the
 * assignment, so a changed file there is the second choice.
 */
export function findOwnProgram(
  wanted: string,
  files: readonly string[],
  sourceOf: (path: string) => string,
  isSkeleton: (path: string) => boolean,
): Candidates {
  const handouts = files.filter((path) => path.endsWith(`/${mainFileName}`)).map(posix.dirname);
  const changed = files.filter((path) => !isSkeleton(path));
  const outside = changed.filter((path) => !handouts.some((folder) => isBelow(folder, path)));
  const all = findByName(wanted, files, sourceOf);
  for (const own of [outside, changed]) {
    if (all.candidates.every((path) => own.includes(path))) break;
    const { candidates, unused } = findByName(wanted, own, sourceOf);
    const isProgram = (path: string): boolean =>
      simplifyName(path) === simplifyName(wanted) || looksLikeProgram(sourceOf(path));
    if (candidates.some(isProgram))
      return { candidates, unused: [...unused, ...all.candidates.filter((path) => !own.includes(path))] };
  }
  return all;
}

function findByName(wanted: string, files: readonly string[], sourceOf: (path: string) => string): Candidates {
  const simple = simplifyName(wanted);
  const similar = files.filter((path) => simplifyName(path) === simple);
  // A file with the exact name wins over the versions beside it and below it, as it would in a submission without outer
  // folders.
  const exact = similar.filter((path) => posix.basename(path) === posix.basename(wanted));
  const best =
    exact.find((path) => path === wanted) ??
    exact.find((path) => similar.every((other) => isBelow(posix.dirname(path), other)));
  if (best !== undefined) {
    const isVersion = (path: string): boolean =>
      similar.includes(path) ||
      (simplifyName(path).includes(stemOf(simple)) &&
        isSourceName(path) &&
        !isLibrary(path) &&
        looksLikeProgram(sourceOf(path)));
    return { candidates: [best], unused: files.filter((path) => isVersion(path) && sourceOf(path) !== sourceOf(best)) };
  }

  let candidates = similar;
  if (similar.length === 0 && isSourceName(wanted)) {
    candidates = files.filter(
      (path) => posix.extname(simplifyName(path)) === posix.extname(simple) && !isLibrary(path),
    );
    // Some platforms accept no source files, but text.
    if (candidates.length === 0)
      candidates = files.filter(
        (path) => simplifyName(path) === `${stemOf(simple)}.txt` && looksLikeProgram(sourceOf(path)),
      );
    for (const isLikely of [
      (path: string) => looksLikeProgram(sourceOf(path)),
      (path: string) => simplifyName(path).includes(stemOf(simple)),
      (path: string) => isNamedAfterTask(path, wanted),
    ])
      if (candidates.some(isLikely)) candidates = candidates.filter(isLikely);
  }
  // A student may hand in both a zip file and its contents.
  const areCopies = new Set(candidates.map(sourceOf)).size === 1;
  return { candidates: areCopies ? candidates.slice(0, 1) : candidates, unused: [] };
}

/** For a pattern such as `*.java`, returns one file of each folder that has such files and is not inside another one. */
export function findByExtension(wanted: string, files: readonly string[]): readonly string[] {
  const matches = files.filter((path) => posix.extname(path) === posix.extname(wanted));
  const byFolder = new Map(matches.toReversed().map((path) => [posix.dirname(path), path]));
  const inPlace = byFolder.get(posix.dirname(wanted));
  const outermost = [...byFolder].filter(
    ([folder]) => !byFolder.keys().some((other) => other !== folder && isBelow(other, folder)),
  );
  return inPlace === undefined ? outermost.map(([, path]) => path).toSorted() : [inPlace];
}
