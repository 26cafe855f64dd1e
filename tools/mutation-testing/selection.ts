/** Reads the arguments of `npm run test:mutation`, and finds the mutants that they name. */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { generateMutants, loadStryker } from './generate.ts';
import { areas, drawSample, findStale, readMutations } from './list.ts';
import type { Mutant } from './mutant.ts';
import { findTargets } from './targets.ts';

export const usage = `usage: npm run test:mutation -- [PATH | LIST | LIST:FILE | TEST]... [--since COMMIT] [--close] [--sample N [--seed N]]
The lists are: ${areas.join(', ')}`;

interface Selection {
  readonly mutants: readonly Mutant[];
  /** The number of mutants from which the sample was drawn. */
  readonly total: number;
  readonly isCloseOnly: boolean;
  /** If there are any, they take the place of the closest tests. */
  readonly tests: readonly string[];
}

function readList(root: string, argument: string): readonly Mutant[] {
  const [area = '', name = ''] = argument.split(':');
  const listed = readMutations(area).filter(({ file }) => file.includes(name));
  if (listed.length === 0) throw new Error(`the list ${area} has no mutation in a file ${name}`);
  const stale = findStale(root, listed);
  if (stale.length > 0) throw new Error(['These fragments do not occur exactly once:', ...stale].join('\n  '));
  return listed.map(({ file, original, replacement }) => {
    const start = readFileSync(join(root, file), 'utf8').indexOf(original);
    return { file, start, end: start + original.length, replacement };
  });
}

async function generate(root: string, paths: readonly string[], since?: string): Promise<readonly Mutant[]> {
  for (const path of paths) {
    if (!existsSync(resolve(root, path))) throw new Error(`${path} is no file, folder or list`);
    if (findTargets(root, [path]).length === 0) throw new Error(`${path} has no source of the product`);
  }
  const targets = findTargets(root, paths, since);
  if (targets.length === 0) return [];
  const stryker = loadStryker();
  return (await Array.fromAsync(targets, (target) => generateMutants(stryker, root, target))).flat();
}

function findTest(root: string, path: string): string {
  if (!existsSync(resolve(root, path))) throw new Error(`there is no test ${path}`);
  return relative(root, resolve(root, path)).replaceAll('\\', '/');
}

/** Without a path, a list or a commit, it selects all lists. */
export async function select(root: string, args: string[]): Promise<Selection> {
  const text = { type: 'string' } as const;
  const options = { close: { type: 'boolean' }, since: text, sample: text, seed: text } as const;
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const { close = false, since, sample, seed = '1' } = values;
  if (sample !== undefined && !/^[1-9]\d*$/.test(sample))
    throw new Error(`--sample ${sample}: expected a positive whole number`);
  if (!/^\d{1,9}$/.test(seed)) throw new Error(`--seed ${seed}: expected a whole number of at most nine digits`);

  const isTest = (name: string): boolean => name.endsWith('.test.ts');
  const tests = positionals.filter(isTest).map((path) => findTest(root, path));
  const sources = positionals.filter((name) => !isTest(name));
  const names = sources.length === 0 && since === undefined ? areas : sources;
  const lists = names.filter((name) => areas.includes(name.replace(/:.*/, '')));
  const paths = names.filter((name) => !lists.includes(name));
  if (since !== undefined && lists.length > 0)
    throw new Error(`--since does not apply to the list ${lists[0]}. Write a folder with a slash at its end.`);
  const all = [
    ...lists.flatMap((name) => readList(root, name)),
    ...(paths.length > 0 || since !== undefined ? await generate(root, paths, since) : []),
  ];
  const mutants = sample === undefined ? all : await drawSample(all, Number(sample), Number(seed));
  return { mutants, total: all.length, isCloseOnly: close, tests };
}
