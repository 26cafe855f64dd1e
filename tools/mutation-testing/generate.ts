/**
 * Generates mutants with StrykerJS. Its runner is not used: that switches a mutant on by a variable of the test's
 * process, so the mutant is missing in the programs that a test starts, such as the installer.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Mutant } from './mutant.ts';
import type { Target } from './targets.ts';

/** Both count from 0. */
interface Position {
  readonly line: number;
  readonly column: number;
}

interface StrykerMutant {
  readonly mutatorName: string;
  readonly location: { readonly start: Position; readonly end: Position };
  readonly replacement: string;
}

interface Instrumenter {
  instrument(files: readonly object[], options: object): Promise<{ mutants: readonly StrykerMutant[] }>;
}

export function loadStryker(): Instrumenter {
  const cwd = join(import.meta.dirname, 'stryker');
  if (spawnSync('npm ls --all', { cwd, shell: true }).status !== 0) {
    const install = spawnSync('npm ci --ignore-scripts --no-audit --no-fund', { cwd, shell: true, stdio: 'inherit' });
    if (install.status !== 0) throw new Error(`npm could not install StrykerJS in ${cwd}`);
  }
  const stryker = createRequire(join(cwd, 'package.json'))('@stryker-mutator/instrumenter');
  const ignore = (): boolean => false;
  return new stryker.Instrumenter({ debug: ignore, info: ignore, isDebugEnabled: ignore, warn: console.warn });
}

/** These mutators can change the precedence of an expression. */
const needsParentheses = ['LogicalOperator', 'BitwiseOperator'];

/** Keeps the mutants that begin in the target's lines. A string with a space counts as wording, which no test asserts. */
export function selectMutants({ file, lines }: Target, source: string, all: readonly StrykerMutant[]): Mutant[] {
  const lineStarts = [0, ...source.matchAll(/\n/g).map(({ index }) => index + 1)];
  const offsetOf = ({ line, column }: Position): number => (lineStarts[line] ?? source.length) + column;
  return all.flatMap(({ mutatorName, location, replacement }) => {
    const [start, end] = [offsetOf(location.start), offsetOf(location.end)];
    if (lines?.has(location.start.line + 1) === false) return [];
    if (mutatorName === 'StringLiteral' && source.slice(start, end).includes(' ')) return [];
    return { file, start, end, replacement: needsParentheses.includes(mutatorName) ? `(${replacement})` : replacement };
  });
}

export async function generateMutants(stryker: Instrumenter, root: string, target: Target): Promise<Mutant[]> {
  const content = readFileSync(join(root, target.file), 'utf8');
  const options = { plugins: null, excludedMutations: [], ignorers: [] };
  const { mutants } = await stryker.instrument([{ name: target.file, content, mutate: true }], options);
  return selectMutants(target, content, mutants);
}
