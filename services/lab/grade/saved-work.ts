/** Reads the list in a student's saved work, which says for which assignment each program was written. */
import { posix } from 'node:path';
import { isObject, parseJson } from '../../../shared/core/json.ts';
import { savedWorkFormat, savedWorkNames } from '../../../shared/simulation/formats/version.ts';

export interface GradedAssignment {
  readonly name: string;
  /** A lecturer's folder may have the name of one of Lockstep's assignments. */
  readonly isFromFolder: boolean;
}

export interface SavedPrograms {
  /** The programs for the assignment, at most one in each language for each list. */
  readonly own: readonly string[];
  /** The programs for other assignments, or for another version of this one. */
  readonly others: readonly string[];
}

interface Listed extends GradedAssignment {
  readonly path: string;
}

/** A list that is damaged counts as empty, so the programs are found by their names. */
function parseList(folder: string, json: string): readonly Listed[] {
  const list = parseJson(json);
  if (!isObject(list) || list.format !== savedWorkFormat.id || !Array.isArray(list.programs)) return [];
  return list.programs.flatMap((program: unknown) => {
    const { key, assignment, file } = isObject(program) ? program : {};
    return typeof key === 'string' && typeof assignment === 'string' && typeof file === 'string'
      ? [{ name: assignment, isFromFolder: key.startsWith('folder.'), path: posix.join(folder, file) }]
      : [];
  });
}

export function findSavedPrograms(
  files: readonly string[],
  sourceOf: (path: string) => string,
  assignment: GradedAssignment | undefined,
): SavedPrograms {
  const lists = files
    .filter((path) => posix.basename(path) === savedWorkNames.list)
    .map((path) => parseList(posix.dirname(path), sourceOf(path)).filter((program) => files.includes(program.path)));
  const own = lists.flatMap((list) => {
    const named = list.filter(({ name }) => name === assignment?.name);
    return [...Map.groupBy(named, ({ path }) => posix.extname(path)).values()].map(
      (versions) =>
        (versions.find(({ isFromFolder }) => isFromFolder === assignment?.isFromFolder) ?? (versions[0] as Listed))
          .path,
    );
  });
  return { own, others: lists.flat().flatMap(({ path }) => (own.includes(path) ? [] : path)) };
}
