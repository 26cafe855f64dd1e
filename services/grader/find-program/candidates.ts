/** Chooses the files of a submission that may give its score. */
import { posix } from 'node:path';
import { isSourceName } from '../../common/program/start-failure.ts';
import { findByExtension, findOwnProgram } from '../submissions/by-name.ts';
import { stemOf } from '../submissions/entries.ts';
import { simplifyName } from '../submissions/file-names.ts';
import { isNamedAfterAnotherTask } from '../submissions/labs.ts';
import type { SavedPrograms } from '../submissions/saved-work.ts';
import type { Commands } from './commands.ts';

/** The copy of a submission. */
export interface Contents {
  readonly files: readonly string[];
  readonly saved: SavedPrograms;
  sourceOf(path: string): string;
  isSkeleton(path: string): boolean;
}

/** A submission, and what is searched in it. */
export interface Search extends Contents {
  /** The file in the command, such as `bully.py` or `src/*.java`. */
  readonly wanted: string;
  readonly assignment: string | undefined;
  readonly commands: Commands;
}

export interface Choice {
  /** All with different texts. */
  readonly candidates: readonly string[];
  /** Files whose names fit equally well, so that none of them is chosen for its name. */
  readonly rivals: readonly string[];
  /** Other versions of the file that was chosen for its name. */
  readonly versions: readonly string[];
}

/** Of one submission, at most this many programs are run. */
export const maxPrograms = 8;

export const hasWantedName = (path: string, { wanted }: Search): boolean => simplifyName(path) === simplifyName(wanted);

export function hasOtherLanguage(path: string, { wanted }: Search): boolean {
  const name = simplifyName(path);
  const wantedName = simplifyName(wanted);
  return isSourceName(name) && isSourceName(wantedName) && posix.extname(name) !== posix.extname(wantedName);
}

/** The task's own program, if it is in another language than the command's. */
export function findInOtherLanguage(search: Search): string | undefined {
  const { files, saved, wanted, isSkeleton } = search;
  if (wanted.includes('*')) return undefined;
  const isOwn = (path: string): boolean =>
    saved.own.includes(path) ||
    (!saved.others.includes(path) && stemOf(simplifyName(path)) === stemOf(simplifyName(wanted)));
  return [...files, ...saved.own].find((path) => hasOtherLanguage(path, search) && isOwn(path) && !isSkeleton(path));
}

/** The candidates are the programs that were saved for this task, and the file whose name fits best. */
export function chooseCandidates(search: Search): Choice {
  const { files, saved, wanted, assignment, sourceOf, isSkeleton } = search;
  if (wanted.includes('*')) return { ...splitByCount(findByExtension(wanted, files)), versions: [] };

  const isElsewhere = findInOtherLanguage(search) !== undefined;
  const isSaved = (path: string): boolean => saved.own.includes(path) || saved.others.includes(path);
  const possible = files.filter(
    (path) => !isElsewhere || saved.others.includes(path) || !isNamedAfterAnotherTask(path, wanted, assignment),
  );
  const byName = findOwnProgram(wanted, possible, sourceOf, isSkeleton);
  // Of several files whose names fit equally well, saved work rules out those for other assignments.
  const fitting = splitByCount(
    byName.candidates.filter((path, _, all) => all.length === 1 || !saved.others.includes(path)),
  );
  // A student may go on outside the editor, and hand in that file beside the saved work.
  const loose = files.filter((path) => !isSaved(path) && hasWantedName(path, search) && !isSkeleton(path));
  const own = saved.own.filter((path) => posix.extname(path) === posix.extname(wanted));
  const chosen = [
    ...own.slice(0, maxPrograms),
    ...fitting.candidates,
    ...(files.some(isSaved) && loose.length === 1 ? loose : []),
  ];
  const candidates = [...Map.groupBy(chosen, sourceOf).values()].flatMap((copies) => copies.slice(0, 1));
  return { candidates, rivals: fitting.rivals, versions: byName.unused };
}

const splitByCount = (paths: readonly string[]): Omit<Choice, 'versions'> =>
  paths.length > 1 ? { candidates: [], rivals: paths } : { candidates: paths, rivals: [] };
