/** Runs commands on the files of the releases. Most releases have the same inputs, so they share one run. */
import { cpSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { run } from './interface/cli.ts';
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

/**
 * Runs `lockstep LINE`, or returns the result of an earlier run with the same line and the same files in `folder`. The
 * command gets a copy of `folder`, so read what it wrote from the result.
 */
export async function runOnce(line: string, folder: string): Promise<Result> {
  const key = JSON.stringify([line, ...hashFiles(folder)]);
  if (!results.has(key)) {
    const cwd = temporaryFolder();
    cpSync(folder, cwd, { recursive: true });
    const output = await run(splitWords(line), {}, cwd);
    const files = [...hashFiles(cwd).keys()].map((name) => [name, readFileSync(join(cwd, name))]);
    results.set(key, { ...output, files: Object.fromEntries(files) });
  }
  return results.get(key);
}

/** Copies the files and folders of a release that `words` name, and returns the folder of the copy. */
export function copyInputs(commit: string, words: readonly string[]): string {
  const folder = temporaryFolder();
  const prefixes = words.map((word) => posix.join(word, '/'));
  for (const name of listReleasedFolder(commit))
    if (prefixes.some((prefix) => `${name}/`.startsWith(prefix)))
      cpSync(releasedPath(`${commit}/${name}`), join(folder, name));
  return folder;
}

/** The wording of a failure may improve. Its seed and its invariant decide the score. */
export const outcomesOf = (stages) =>
  stages.map(({ name, status, failure }) => [name, status, failure?.seed, failure?.invariant]);
