/** The first step of grading: lists the programs of a submission, and changes nothing. */
import { posix } from 'node:path';
import { isSourceName } from '../../common/program/start-failure.ts';
import { looksLikeProgram } from '../submissions/by-name.ts';
import { stemOf } from '../submissions/entries.ts';
import { isArchive, isLibrary, isNotebook, isUnread, simplifyName } from '../submissions/file-names.ts';
import { isNamedAfterAnotherTask, isNamedAfterTask, seemsForAnotherTask } from '../submissions/labs.ts';
import { chooseCandidates, findInOtherLanguage, hasOtherLanguage, hasWantedName, type Search } from './candidates.ts';
import { listAllWords } from './commands.ts';
import { findImportedFiles, importsLibrary, startsProcesses } from './imports.ts';

export interface Candidate {
  readonly path: string;
  /**
   * The task for which it was written. It is `doubtful` if it seems to be for another one, and `other` if it was saved
   * for another one while the submission has a program for this task.
   */
  readonly task: 'own' | 'doubtful' | 'other';
  readonly hasWantedName: boolean;
}

/** A file that may be a better program than the candidates. It can raise a doubt, but never gives the score. */
export interface Alternative {
  readonly path: string;
  /** It seems to be for the task, or its source imports the library. Unless it is checked, there is no mark. */
  readonly isLikely: boolean;
  readonly canRun: boolean;
  readonly hasOtherLanguage: boolean;
}

export interface Listing {
  readonly wanted: string;
  readonly candidates: readonly Candidate[];
  /** Those that seem to be for the task come first. */
  readonly alternatives: readonly Alternative[];
  /** Files whose names fit equally well. */
  readonly rivals: readonly string[];
  /** The files that a note names as not used. */
  readonly unused: readonly string[];
  /** The task's own program, if it exists only in another language than the command's. */
  readonly needsOtherCommand: string | undefined;
}

export function listSourceFiles(search: Search, choice = chooseCandidates(search)): Listing {
  const { saved, wanted, assignment = wanted, isSkeleton } = search;
  const { candidates, rivals, versions } = choice;
  const alternatives = listAlternatives(search, candidates);
  const isOwn = (path: string): boolean =>
    (saved.own.includes(path) || (hasWantedName(path, search) && !saved.others.includes(path))) && !isSkeleton(path);
  const inOtherLanguage = findInOtherLanguage(search);
  const hasOwn = [...candidates, ...rivals].some(isOwn);

  function taskOf(path: string): Candidate['task'] {
    const isSavedForOther = saved.others.includes(path);
    if (isSavedForOther && (hasOwn || inOtherLanguage !== undefined)) return 'other';
    if (saved.own.includes(path) || hasWantedName(path, search)) return 'own';
    return isSavedForOther || seemsForAnotherTask(path, wanted, assignment) ? 'doubtful' : 'own';
  }

  const forTask = alternatives
    .filter((each) => each.canRun && !each.hasOtherLanguage && seemsForTask(each.path, search, candidates))
    .map(({ path }) => path);
  return {
    wanted,
    candidates: candidates.map((path) => ({ path, task: taskOf(path), hasWantedName: hasWantedName(path, search) })),
    alternatives,
    rivals,
    unused: [...new Set([...versions, ...forTask, ...saved.otherTexts])].filter((path) => !candidates.includes(path)),
    needsOtherCommand: hasOwn ? undefined : inOtherLanguage,
  };
}

function mayHoldSource(path: string, search: Search): boolean {
  const name = simplifyName(path);
  const isText = name === `${stemOf(simplifyName(search.wanted))}.txt`;
  return isSourceName(name) || hasWantedName(path, search) || isText || isNotebook(name) || isArchive(path);
}

const isForTask = (path: string, search: Search): boolean =>
  search.saved.own.includes(path) || hasWantedName(path, search);

/** If the student has written no candidate, the program may have any name. */
const seemsForTask = (path: string, search: Search, candidates: readonly string[]): boolean =>
  isForTask(path, search) ||
  isNamedAfterTask(path, search.wanted, search.assignment) ||
  candidates.every(search.isSkeleton);

function listAlternatives(search: Search, candidates: readonly string[]): readonly Alternative[] {
  const { files, saved, wanted, assignment, sourceOf, isSkeleton } = search;
  const sources = [...new Set([...saved.own, ...files.filter((path) => mayHoldSource(path, search))])];
  const imported = findImportedFiles(candidates, sources, sourceOf);
  const forTask = new Set(sources.filter((path) => seemsForTask(path, search, candidates)));
  const usesLibrary = (path: string): boolean => !isUnread(path) && importsLibrary(sourceOf(path));

  function mayBeProgram(path: string): boolean {
    if (isArchive(path)) return true;
    if (isLibrary(path) || isSkeleton(path)) return false;
    if (saved.otherTexts.includes(path) || saved.others.includes(path)) return false;
    if (isForTask(path, search)) return true;
    if (isNamedAfterAnotherTask(path, wanted, assignment)) return false;
    if (imported.has(path) || isUsedByCommand(path, search, candidates)) return false;
    const source = sourceOf(path);
    return importsLibrary(source) || looksLikeProgram(source) || /\binput\(\)/.test(source);
  }

  function canRun(path: string): boolean {
    if (isUnread(path) || wanted.includes('*')) return false;
    // A file runs under the name of the program. A tool that starts the program would then start itself without end.
    return isForTask(path, search) || (usesLibrary(path) && !startsProcesses(sourceOf(path)));
  }

  const textOf = (path: string): string => (isArchive(path) ? path : sourceOf(path).replaceAll('\r', '').trim());
  const candidateTexts = new Set(candidates.map(textOf));
  const all = sources
    .filter(mayBeProgram)
    .map((path) => ({
      path,
      isLikely: forTask.has(path) || usesLibrary(path),
      canRun: canRun(path),
      hasOtherLanguage: hasOtherLanguage(path, search),
    }))
    .toSorted((a, b) => Number(forTask.has(b.path)) - Number(forTask.has(a.path)));
  const byText = Map.groupBy(all, ({ path }) => textOf(path));
  return [...byText].flatMap(([text, copies]) => (candidateTexts.has(text) ? [] : copies.slice(0, 1)));
}

/** A pattern takes a whole folder. A script, an executable or a Makefile may use any source file. */
function isUsedByCommand(path: string, { wanted, commands }: Search, candidates: readonly string[]): boolean {
  if (wanted.includes('*')) return candidates.some((each) => posix.dirname(each) === posix.dirname(path));
  if (!isSourceName(wanted) || /\.(?:sh|jar)$/.test(wanted)) return true;
  return listAllWords(commands).some((word) => posix.basename(word) === posix.basename(path));
}
