/** Finds out from the list in a student's saved work for which assignment each program was written. */
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { decodeText } from '../../../shared/formats/text.ts';
import { removeFile } from '../../common/held-files.ts';
import { type ListedText, listNames, readWorkList } from '../../starter/saved-work.ts';
import { findFreeName } from './entries.ts';

export interface SavedPrograms {
  /** The programs for an assignment of this name. A lecturer's may have several versions, or the name of Lockstep's. */
  readonly own: readonly string[];
  /** The programs for other assignments. */
  readonly others: readonly string[];
  /** The other texts of the own programs. */
  readonly otherTexts: readonly string[];
}

interface Listed {
  readonly isOwn: boolean;
  readonly path: string | undefined;
  readonly otherTexts: readonly string[];
}

/** No list that a browser has saved comes near these limits. */
const maxListBytes = 50e6;
const maxUnpacked = 1_000;

export const isSavedList = (path: string): boolean => listNames.includes(posix.basename(path));

/**
 * The programs that a damaged list does not name are found by their names. If the list itself has texts for the
 * assignment, it becomes a folder of its own name, as a zip file does.
 */
function unpackList(root: string, list: string, name: string | undefined, files: Set<string>): readonly Listed[] {
  const file = join(root, list);
  if (statSync(file).size > maxListBytes) return [];
  const { programs } = readWorkList(posix.basename(list), decodeText(readFileSync(file)));
  function locate({ path, text }: ListedText): string {
    if (text === undefined) return posix.join(posix.dirname(list), path);
    if (statSync(file).isFile()) {
      removeFile(file);
      mkdirSync(file);
    }
    const free = findFreeName(posix.join(list, path), (each) => files.has(each), posix.extname(path));
    writeFileSync(join(root, free), text);
    files.add(free);
    return free;
  }
  return programs.slice(0, maxUnpacked).map(({ assignment, main, otherTexts }) => {
    const isOwn = name !== undefined && assignment === name;
    // A list can have any number of texts, so only the first becomes a file.
    const others = isOwn ? otherTexts.filter(({ text }, i) => text === undefined || i === 0) : [];
    return {
      isOwn,
      path: main && (isOwn || main.text === undefined) ? locate(main) : undefined,
      otherTexts: others.map(locate),
    };
  });
}

/** `root` is a copy of the submission, and `submitted` lists its files. */
export function unpackSavedPrograms(
  root: string,
  submitted: readonly string[],
  assignment: string | undefined,
): SavedPrograms {
  const files = new Set(submitted);
  const listed = submitted.filter(isSavedList).flatMap((list) => unpackList(root, list, assignment, files));
  const exists = (path: string | undefined): path is string =>
    path !== undefined && files.has(path) && !isSavedList(path);
  const own = listed.filter(({ isOwn }) => isOwn);
  return {
    own: own.map(({ path }) => path).filter(exists),
    others: listed.flatMap(({ isOwn, path }) => (isOwn ? [] : path)).filter(exists),
    otherTexts: own.flatMap(({ otherTexts }) => otherTexts).filter(exists),
  };
}
