/**
 * The first step of grading: lists the source files of a submission, and changes nothing. Each file is a candidate, or
 * has a reason why it is not. A file that no rule explains is `not-run`, and so prevents a mark below full.
 */
import { posix } from 'node:path';
import { isSourceName } from '../../common/program/start-failure.ts';
import { looksLikeProgram } from './by-name.ts';
import { chooseCandidates, findInOtherLanguage, hasOtherLanguage, hasWantedName, type Search } from './candidates.ts';
import { stemOf } from './entries.ts';
import { isLibrary, isOtherArchive, isZipName, simplifyName } from './file-names.ts';
import { findImportedFiles } from './imports.ts';
import { areDifferentTasks, isOnlyForAnotherLab } from './labs.ts';

export interface Candidate {
  readonly path: string;
  /**
   * The task for which it was written. It is `doubtful` if it seems to be for another one, and `other` if it was saved
   * for another one while the submission has a program for this task.
   */
  readonly task: 'own' | 'doubtful' | 'other';
  readonly hasWantedName: boolean;
}

type Reason =
  | 'library'
  | 'skeleton'
  /** A candidate has the same text. */
  | 'copy'
  /** The student has put it aside in the editor. */
  | 'other-text'
  | 'other-task'
  /** A module, a test or a tool. */
  | 'no-program'
  | 'other-language'
  | 'not-run';

export interface OtherFile {
  readonly path: string;
  readonly reason: Reason;
}

export interface Listing {
  readonly wanted: string;
  readonly candidates: readonly Candidate[];
  readonly others: readonly OtherFile[];
  /** Files whose names fit equally well. */
  readonly rivals: readonly string[];
  /** The files that a note names as not used. */
  readonly unused: readonly string[];
  /** The task's own program, if it exists only in another language than the command's. */
  readonly needsOtherCommand: string | undefined;
}

export const mayBeProgram = ({ reason }: OtherFile): boolean => reason === 'not-run' || reason === 'other-language';

export function listSourceFiles(search: Search, choice = chooseCandidates(search)): Listing {
  const { files, saved, wanted, isSkeleton } = search;
  const { candidates, rivals, versions } = choice;
  const sources = [
    ...new Set([...files.filter((path) => mayHoldSource(path, search)), ...saved.own, ...saved.otherTexts]),
  ];
  const reasonOf = createExplainer(search, candidates, sources);
  const others = sources.filter((path) => !candidates.includes(path)).map((path) => ({ path, reason: reasonOf(path) }));
  const isOwn = (path: string): boolean =>
    (saved.own.includes(path) || (hasWantedName(path, search) && !saved.others.includes(path))) && !isSkeleton(path);
  const inOtherLanguage = findInOtherLanguage(search);
  const hasOwn = [...candidates, ...rivals].some(isOwn);

  function taskOf(path: string): Candidate['task'] {
    const isSavedForOther = saved.others.includes(path);
    if (isSavedForOther && (hasOwn || inOtherLanguage !== undefined)) return 'other';
    if (saved.own.includes(path) || hasWantedName(path, search)) return 'own';
    return isSavedForOther || areDifferentTasks(path, wanted) ? 'doubtful' : 'own';
  }

  const named = others
    .filter(({ path, reason }) => reason === 'other-text' || (reason === 'not-run' && !isArchive(path)))
    .map(({ path }) => path);
  return {
    wanted,
    candidates: candidates.map((path) => ({ path, task: taskOf(path), hasWantedName: hasWantedName(path, search) })),
    others,
    rivals,
    unused: [...new Set([...versions, ...named])].filter((path) => !candidates.includes(path)),
    needsOtherCommand: hasOwn ? undefined : inOtherLanguage,
  };
}

/** A zip file is among the files only if it could not be unpacked. */
const isArchive = (path: string): boolean => isOtherArchive(path) || isZipName(path);

function mayHoldSource(path: string, search: Search): boolean {
  const name = simplifyName(path);
  const isText = name === `${stemOf(simplifyName(search.wanted))}.txt`;
  return isSourceName(name) || hasWantedName(path, search) || isText || name.endsWith('.ipynb') || isArchive(path);
}

function createExplainer(
  search: Search,
  candidates: readonly string[],
  sources: readonly string[],
): (path: string) => Reason {
  const { saved, wanted, assignment, sourceOf, isSkeleton } = search;
  const textOf = (path: string): string => sourceOf(path).replaceAll('\r', '').trim();
  const texts = new Set(candidates.map(textOf));
  const imported = findImportedFiles(candidates, sources, sourceOf);
  return (path) => {
    if (isArchive(path)) return 'not-run';
    if (isLibrary(path)) return 'library';
    if (saved.otherTexts.includes(path)) return 'other-text';
    if (isSkeleton(path)) return 'skeleton';
    if (texts.has(textOf(path))) return 'copy';
    if (saved.others.includes(path)) return 'other-task';
    if (!saved.own.includes(path) && !hasWantedName(path, search)) {
      if (isOnlyForAnotherLab(path, wanted, assignment)) return 'other-task';
      if (imported.has(path) || isUsedByCommand(path, search, candidates)) return 'no-program';
      if (!mayStartAlone(path, sourceOf(path))) return 'no-program';
    }
    return hasOtherLanguage(path, search) ? 'other-language' : 'not-run';
  };
}

/** A pattern takes a whole folder. A script, an executable or a Makefile may use any source file. */
function isUsedByCommand(path: string, { wanted, words }: Search, candidates: readonly string[]): boolean {
  if (wanted.includes('*')) return candidates.some((each) => posix.dirname(each) === posix.dirname(path));
  if (!isSourceName(wanted) || /\.(?:sh|jar)$/.test(wanted)) return true;
  return words.some((word) => posix.basename(word) === posix.basename(path));
}

/** A test may write to the program's `stdin`, or have a main function, without being a node itself. */
function mayStartAlone(path: string, source: string): boolean {
  if (/\b(?:import|from)\b.*\blockstep\b/.test(source) && /(?<!subprocess\.)\brun\s*\(/.test(source)) return true;
  const isTest = /(?:^|[_.])tests?[_.]/.test(simplifyName(path));
  return !isTest && (looksLikeProgram(source) || /\binput\(\)/.test(source));
}
