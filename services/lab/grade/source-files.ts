/** The first step of grading: lists the files of a submission that may be its program. It reads and changes no file. */
import { posix } from 'node:path';
import { quoteArgument } from '../../common/program/command.ts';
import { isSourceName } from '../../common/program/start-failure.ts';
import { findByExtension, findOwnProgram, matchSkeletons } from './by-name.ts';
import { stemOf } from './entries.ts';
import { simplifyName } from './file-names.ts';
import { areDifferentTasks, isNamedAfterAnotherLab } from './labs.ts';
import type { SavedPrograms } from './saved-work.ts';

export interface Contents {
  readonly files: readonly string[];
  readonly saved: SavedPrograms;
  sourceOf(path: string): string;
}

export interface Listing {
  readonly candidates: readonly { readonly path: string; readonly doubt?: string; readonly needsOtherCommand?: true }[];
  readonly fitting: readonly string[];
  readonly unused: readonly string[];
  readonly remarks: readonly string[];
}

/** Each candidate has its own time limit, so one submission must not have any number of them. */
const maxSavedCandidates = 8;

export function listSourceFiles(
  { files, saved, sourceOf }: Contents,
  wanted: string,
  skeletons: readonly string[],
): Listing {
  const isPattern = wanted.includes('*');
  const isSkeleton = matchSkeletons(skeletons, sourceOf);
  const inOtherLanguage = [...files, ...saved.own].find(
    (path) => !isPattern && isInOtherLanguage(path, wanted, saved) && !isSkeleton(path),
  );
  const isOtherLab = (path: string): boolean =>
    inOtherLanguage !== undefined && !saved.others.includes(path) && isNamedAfterAnotherLab(path, wanted);
  const byName = isPattern
    ? findByExtension(wanted, files)
    : findOwnProgram(
        wanted,
        files.filter((path) => !isOtherLab(path)),
        sourceOf,
        isSkeleton,
      );
  const own = saved.own.filter((path) => !isPattern && posix.extname(path) === posix.extname(wanted));
  // Of several files whose names fit equally well, saved work rules out those for other assignments.
  const fitting = byName.candidates.filter((path, _, all) => all.length === 1 || !saved.others.includes(path));
  const candidates = withoutCopies(
    [...own.slice(0, maxSavedCandidates), ...(fitting.length === 1 ? fitting : [])],
    sourceOf,
  );
  const hasWantedName = (path: string): boolean => simplifyName(path) === simplifyName(wanted);
  const isOwnFile = (path: string): boolean =>
    (own.includes(path) || (hasWantedName(path) && !saved.others.includes(path))) && !isSkeleton(path);
  const needsOtherCommand = inOtherLanguage !== undefined && ![...own, ...fitting].some(isOwnFile);

  function describe(path: string): Listing['candidates'][number] {
    const isForOtherTask = saved.others.includes(path);
    if (isForOtherTask && needsOtherCommand)
      return { path, needsOtherCommand, doubt: `${path} was saved for another task` };
    const isGuess = !own.includes(path) && !hasWantedName(path) && (isForOtherTask || areDifferentTasks(path, wanted));
    const doubt = `${path} may be for another task. If it is not, rename it to ${posix.basename(wanted)}, and grade again`;
    return isGuess ? { path, doubt } : { path };
  }
  const unused = [...byName.unused, ...own.slice(maxSavedCandidates), ...saved.otherTexts].filter(
    (path) => !candidates.includes(path),
  );
  return {
    candidates: candidates.map(describe),
    fitting,
    unused,
    remarks: needsOtherCommand ? [adviseOnLanguage(inOtherLanguage)] : [],
  };
}

const withoutCopies = (paths: readonly string[], sourceOf: (path: string) => string): readonly string[] =>
  [...Map.groupBy(paths, sourceOf).values()].flatMap((copies) => copies.slice(0, 1));

/** Whether the file is the task's own program, in another language than the command's. */
function isInOtherLanguage(path: string, wanted: string, saved: SavedPrograms): boolean {
  const name = simplifyName(path);
  const wantedName = simplifyName(wanted);
  if (!isSourceName(name) || !isSourceName(wantedName) || posix.extname(name) === posix.extname(wantedName))
    return false;
  return saved.own.includes(path) || (!saved.others.includes(path) && stemOf(name) === stemOf(wantedName));
}

function adviseOnLanguage(path: string): string {
  const name = posix.basename(path);
  const starter = /\.py$/i.test(name) ? 'python3' : /\.[cm]?[jt]s$/i.test(name) ? 'node' : undefined;
  const advice = `${path} needs another command`;
  return starter === undefined ? advice : `${advice}: grade again with -- ${starter} ${quoteArgument(name)}`;
}
