/** Finds the exercises, assignments and lessons that a page of the manual names. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assignmentNames } from '../../../../shared/teaching/assignments/types.ts';
import { type ExerciseUrl, parseExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';

/** Returns `undefined` for any other command, and for an exercise with an option that only the command line has. */
export function findExercise(command: string): ExerciseUrl | undefined {
  const [, exercise, options = ''] =
    /^npx lockstep exercise (\w+)((?: --[\w-]+ (?:"[^"]*"|[^\s"]+))*)$/.exec(command) ?? [];
  if (exercise === undefined) return undefined;
  const params = new URLSearchParams({ exercise });
  for (const [, flag = '', quoted, bare = ''] of options.matchAll(/ --([\w-]+) (?:"([^"]*)"|(\S+))/g))
    params.append(flag, quoted ?? bare);
  const parsed = parseExerciseUrl(`${params}`);
  return 'error' in parsed ? undefined : parsed;
}

export const findAssignment = (commands: string): string | undefined =>
  assignmentNames.find((name) => commands.split('\n').includes(`npx lockstep new ${name}`));

/** The name of each lesson, by its title. The sources are read as text, because they need the types of a browser. */
export function readLessonNames(root: string): ReadonlyMap<string, string> {
  const sources = globSync('services/web/lessons/*.ts', { cwd: root }).map((path) =>
    readFileSync(join(root, path), 'utf8'),
  );
  const found = sources.join('\n').matchAll(/^ {2}name: '(.+)',\s+title: ['"](.+)['"],$/gm);
  return new Map([...found].map(([, name = '', title = '']) => [title, name]));
}
