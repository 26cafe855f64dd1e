/** Reads the list in a student's saved work, which says for which assignment each program was written. */
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isObject, parseJson } from '../../../shared/core/json.ts';
import { savedWorkFormat, savedWorkNames } from '../../../shared/simulation/formats/version.ts';
import { removeFile } from '../../common/held-files.ts';
import { type Language, programNameOf } from '../../starter/languages.ts';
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

/** The key of a program, such as `bully.python` or `folder.NAME.HASH.python`. */
const keyPattern = /^(?:folder\.)?(.+?)(?:\.[\da-f]{16})?\.(python|javascript)$/;

export const isSavedList = (path: string): boolean =>
  posix.basename(path) === savedWorkNames.list || posix.basename(path) === savedWorkNames.hiddenList;

/** A list that is damaged counts as empty, so the programs are found by their names. */
function readEntries(file: string): readonly Readonly<Record<string, unknown>>[] {
  const list = statSync(file).size > maxListBytes ? undefined : parseJson(readFileSync(file, 'utf8'));
  return isObject(list) && list.format === savedWorkFormat.id && Array.isArray(list.programs)
    ? list.programs.filter(isObject)
    : [];
}

const textsIn = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];

function readVersion3(root: string, list: string, name: string | undefined): readonly Listed[] {
  const locate = (file: string): string => posix.join(posix.dirname(list), file);
  return readEntries(join(root, list)).map(({ assignment, file, otherTexts }) => ({
    isOwn: assignment === name,
    path: typeof file === 'string' ? locate(file) : undefined,
    otherTexts: textsIn(otherTexts).map(locate),
  }));
}

/**
 * Version 2 has most texts in the list itself. Like a zip file, the list becomes a folder of its own name, which gets
 * the texts for the assignment.
 */
function unpackVersion2(root: string, list: string, name: string | undefined, files: Set<string>): readonly Listed[] {
  const entries = readEntries(join(root, list));
  removeFile(join(root, list));
  mkdirSync(join(root, list));
  function unpack(fileName: string, text: string): string {
    const path = findFreeName(posix.join(list, fileName), (each) => files.has(each), posix.extname(fileName));
    writeFileSync(join(root, path), text);
    files.add(path);
    return path;
  }
  return entries.slice(0, maxUnpacked).flatMap(({ key, text, otherTexts }): readonly Listed[] => {
    const [, assignment, language] = keyPattern.exec(typeof key === 'string' ? key : '') ?? [];
    if (assignment === undefined) return [];
    const fileName = programNameOf(assignment, language as Language);
    const beside = posix.join(posix.dirname(list), fileName);
    if (assignment !== name) return typeof text === 'string' ? [] : [{ isOwn: false, path: beside, otherTexts: [] }];
    const path = typeof text === 'string' ? unpack(fileName, text) : beside;
    const [other] = textsIn(otherTexts);
    return [{ isOwn: true, path, otherTexts: other === undefined ? [] : [unpack('other-text.txt', other)] }];
  });
}

/** `root` is a copy of the submission, and `submitted` lists its files. */
export function unpackSavedPrograms(
  root: string,
  submitted: readonly string[],
  assignment: string | undefined,
): SavedPrograms {
  const files = new Set(submitted);
  const listed = submitted
    .filter(isSavedList)
    .flatMap((list) =>
      posix.basename(list) === savedWorkNames.list
        ? readVersion3(root, list, assignment)
        : unpackVersion2(root, list, assignment, files),
    );
  const exists = (path: string | undefined): path is string =>
    path !== undefined && files.has(path) && !isSavedList(path);
  const own = listed.filter(({ isOwn }) => isOwn);
  return {
    own: own.map(({ path }) => path).filter(exists),
    others: listed.flatMap(({ isOwn, path }) => (isOwn ? [] : path)).filter(exists),
    otherTexts: own.flatMap(({ otherTexts }) => otherTexts).filter(exists),
  };
}
