/** Runs commands on the files of the releases. Most releases have the same inputs, so they share one run. */
import { cpSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { libraryOf } from '../../services/starter/kit.ts';
import { run } from './interface/cli.ts';
import { root } from './interface/records.ts';
import { hashFiles, listReleasedFolder, releasedPath } from './released-files.ts';
import { temporaryFolder } from './run-command.ts';

interface Result {
  readonly code: number;
  readonly out: string;
  readonly err: string;
  /** The files under the working directory after the run. */
  readonly files: Readonly<Record<string, Buffer>>;
}

const results = new Map<string, Result>();

export const splitWords = (line: string): readonly string[] =>
  line.match(/"[^"]*"|\S+/g).map((word) => word.replaceAll('"', ''));

/** The programs of the releases are our own, so `grade` needs no Docker for them. */
export const addTrust = (line: string): string => line.replace(/^grade /, 'grade --trust ');

/**
 * Runs `lockstep LINE` in the subfolder `place`, or returns the result of an earlier run with the same line, place and
 * files in `folder`. The command gets a copy of `folder`, so read what it wrote from the result.
 */
export async function runOnce(line: string, folder: string, place = '.'): Promise<Result> {
  const key = JSON.stringify([line, place, ...hashFiles(folder)]);
  if (!results.has(key)) {
    const copy = temporaryFolder();
    cpSync(folder, copy, { recursive: true });
    const cwd = join(copy, place);
    const output = await run(splitWords(addTrust(line)), {}, cwd);
    const files = [...hashFiles(cwd).keys()].map((name) => [name, readFileSync(join(cwd, name))]);
    results.set(key, { ...output, files: Object.fromEntries(files) });
  }
  return results.get(key);
}

/** `line` is what follows `lockstep check`. */
export const check = async (line: string, folder: string, place?: string) =>
  JSON.parse((await runOnce(`check ${line.replace(' -- ', ' --json -- ')}`, folder, place)).out);

/**
 * Copies the files and folders of a release that `words` name, from its folder `place`, and returns the root of the
 * copy. It leaves out TASK.md, which is for people and differs between releases.
 */
export function copyInputs(commit: string, words: readonly string[], place = '.'): string {
  const folder = temporaryFolder();
  const prefixes = words.map((word) => posix.join(place, word, '/'));
  for (const name of listReleasedFolder(commit))
    if (prefixes.some((prefix) => `${name}/`.startsWith(prefix)) && !name.endsWith('/TASK.md'))
      cpSync(releasedPath(`${commit}/${name}`), join(folder, name));
  return folder;
}

export function useCurrentLibrary(language: string, folder: string): void {
  for (const { source, name } of libraryOf(language))
    cpSync(join(root, 'services/starter', source), join(folder, name));
}

/** The wording of a failure may improve. Its seed and its invariant decide the score. */
export const outcomesOf = (stages) =>
  stages.map(({ name, status, failure }) => [name, status, failure?.seed, failure?.invariant]);
