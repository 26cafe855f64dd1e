/** Reads the mutation lists: the `.txt` files in this folder, one for each area of the source. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as fc from 'fast-check';

export interface Mutation {
  readonly file: string;
  /** A fragment of the file's source. */
  readonly original: string;
  readonly replacement: string;
}

export const areas = readdirSync(import.meta.dirname).flatMap((name) =>
  name.endsWith('.txt') ? [basename(name, '.txt')] : [],
);

/**
 * `@ file` names a source. Each mutation is a line `- original` and a line `+ replacement`. A line that starts with `#`
 * is a comment.
 */
export function parseMutations(text: string, listName: string): readonly Mutation[] {
  const mutations: Mutation[] = [];
  const lines = text.split('\n');
  let file: string | undefined;
  for (let i = 0; i < lines.length; i += 1) {
    const [line = '', next = ''] = lines.slice(i, i + 2);
    if (line === '' || line.startsWith('#')) continue;
    if (line.startsWith('@ ')) file = line.slice(2);
    else if (file !== undefined && line.startsWith('- ') && /^\+(?: |$)/.test(next)) {
      mutations.push({ file, original: line.slice(2), replacement: next.slice(2) });
      i += 1;
    } else
      throw new Error(`${listName}:${i + 1}: expected "@ file", or after it "- original" followed by "+ replacement"`);
  }
  return mutations;
}

export const readMutations = (area: string): readonly Mutation[] =>
  parseMutations(readFileSync(join(import.meta.dirname, `${area}.txt`), 'utf8'), `tools/mutation-testing/${area}.txt`);

/** One message for each mutation whose fragment does not occur exactly once in its file under `root`. */
export const findStale = (root: string, mutations: readonly Mutation[]): readonly string[] =>
  mutations.flatMap(({ file, original }) => {
    if (!existsSync(join(root, file))) return [`${file}: no such file`];
    const matches = readFileSync(join(root, file), 'utf8').split(original).length - 1;
    return matches === 1 ? [] : [`${file}: ${matches} matches of: ${original}`];
  });

/** `size` of the items, or all if there are fewer, in their order. The same seed gives the same sample. */
export async function drawSample<T>(items: readonly T[], size: number, seed: number): Promise<readonly T[]> {
  const length = Math.min(size, items.length);
  const subsets = fc.noBias(fc.subarray([...items], { minLength: length, maxLength: length }));
  return (await fc.sample(subsets, { seed, numRuns: 1 })).flat() as T[];
}
