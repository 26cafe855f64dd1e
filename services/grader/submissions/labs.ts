/** Tells one student's programs for several labs from the programs of several students, by their names. */
import { posix } from 'node:path';
import { assignmentNames, exampleNames } from '../../../shared/teaching/assignments/types.ts';
import { stemOf } from './entries.ts';

/** `Lab2/myRing.py` gives ` lab 2 my ring py `, in which a search finds only whole words. */
const spellOut = (path: string): string =>
  ` ${path
    .replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
    .toLowerCase()
    // The spelling of many lab sheets. Without the s, it may be the name of a student.
    .replace(/ch?ristian'?s/, 'cristian')
    .match(/\p{L}+|\d+/gu)
    ?.join(' ')} `;

const wordsOf = (file: string): string => spellOut(stemOf(posix.basename(file)));

/** `election.py` may be a program for any election. */
const specificLabs = [...assignmentNames, ...exampleNames]
  .filter((name) => !['clock', 'election', 'mutex'].includes(name))
  .map(spellOut);
const labWords = new Set(assignmentNames.flatMap((name) => name.split('-')));
const numberedLab = / (?:lab|ex|exercise|experiment|task|week|part|assignment|hw)(?: \d{1,2})?(?= )/g;

/**
 * Each item of `programs` has the name of a file or folder, and then the paths of the programs in it. Returns the index
 * of the only item that is named after `wanted`, if all others are for other labs. `ring_amal.py` and `bully_amal.py`
 * are from one student, but `ring_amal.py` and `bea.py` may not be.
 */
export function findOnlyCandidate(
  programs: readonly (readonly string[])[],
  wanted: string | undefined,
): number | undefined {
  if (wanted === undefined) return undefined;
  const lab = wordsOf(wanted);
  const isCandidate = (path: string): boolean => spellOut(path).includes(lab);
  const [candidate, second] = programs.filter((paths) => paths.some(isCandidate));
  if (candidate === undefined || second !== undefined) return undefined;
  const ownWords = listOwnWords(candidate, lab);
  const namesLabAndStudent = isCandidate(candidate[0] ?? '') && ownWords.length > 0;
  const isOtherLab = (paths: readonly string[]): boolean => {
    const words = listOwnWords(paths, lab);
    const others = words.filter((word) => !ownWords.includes(word));
    // One word that is not known may be the name of a lab, if the rest is the same name of a student.
    return (
      others.length === 0 ||
      (namesLabAndStudent && others.length === 1 && words.length > ownWords.length && /\D/.test(others.join()))
    );
  };
  return programs.every((paths) => paths === candidate || isOtherLab(paths)) ? programs.indexOf(candidate) : undefined;
}

/** `token_ring.py` has the word `ring`, but is no program for that lab. */
function listLabs(path: string): readonly string[] {
  const found = specificLabs.filter((lab) => wordsOf(path).includes(lab));
  return found.filter((lab) => !found.some((other) => other !== lab && other.includes(lab)));
}

/** Whether the file is named after one of Lockstep's assignments, and not after the task or the file in its command. */
export function isNamedAfterAnotherTask(path: string, wanted: string, assignment = wanted): boolean {
  const labs = listLabs(path);
  const fits = (name: string): boolean =>
    listLabs(name).length === 0
      ? wordsOf(path).includes(wordsOf(name))
      : listLabs(name).some((lab) => labs.includes(lab));
  return labs.length > 0 && ![wanted, assignment].some(fits);
}

/** The task must have a specific name too, because `bully.py` is a program for `election`. */
export const seemsForAnotherTask = (path: string, wanted: string, assignment: string): boolean =>
  !isNamedAfterTask(path, wanted, assignment) &&
  isNamedAfterAnotherTask(path, wanted, assignment) &&
  [wanted, assignment].some((name) => isNamedAfterAnotherTask(name, path));

/** `myRing.py` and `ringfinal.rar` are named after `ring`. `string.py` is not, nor is its test, `test_ring.py`. */
export function isNamedAfterTask(path: string, wanted: string, assignment = wanted): boolean {
  const words = wordsOf(path);
  if (/ tests? /.test(words)) return false;
  return [wanted, assignment]
    .filter((name) => !name.includes('*') && wordsOf(name) !== ' main ')
    .some((name) => new RegExp(` ${wordsOf(name).trim().replaceAll(' ', ' ?')}`).test(words));
}

/** The words in the name of the file or folder that do not name a lab, and so may name a student. */
function listOwnWords([path = '']: readonly string[], lab: string): readonly string[] {
  return spellOut(stemOf(path.split('/')[0] ?? ''))
    .replace(lab, ' ')
    .replaceAll(numberedLab, '')
    .split(' ')
    .filter((word) => word !== '' && !labWords.has(word));
}
