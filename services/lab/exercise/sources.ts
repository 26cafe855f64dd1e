/** Finds the source files of a student's program, for the report of an exercise. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, normalize } from 'node:path';
import { decodeText, hasStrayBytes, notUtf8 } from '../../../shared/formats/text.ts';
import type { SourceFile } from '../../../shared/teaching/exercises/program/report.ts';
import { reasonOf, usageFailure } from '../../common/cli/failure.ts';
import { isSourceName, listWords } from '../../common/program/start-failure.ts';
import type { Program } from '../../grader/check/options.ts';

export interface FoundSource extends SourceFile {
  readonly path: string;
}

const maxBytes = 256 * 1_024;

const isFile = (path: string): boolean => {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
};
const isLibrary = (path: string): boolean => /^lockstep\.(?:py|mjs|d\.mts)$/.test(basename(path));

function readSource(path: string): FoundSource {
  let bytes: Buffer;
  try {
    const stats = statSync(path);
    if (!stats.isFile()) throw new Error('it is not a file');
    if (stats.size > maxBytes) throw new Error(`it is larger than ${maxBytes / 1_024} kB`);
    bytes = readFileSync(path);
  } catch (error) {
    throw usageFailure(`${path} cannot be shown in the report: ${reasonOf(error)}`);
  }
  const text = decodeText(bytes);
  if (text.includes('\0') || hasStrayBytes(bytes))
    throw usageFailure(`${path} cannot be shown in the report: ${notUtf8}`);
  return { path, name: isAbsolute(path) ? basename(path) : normalize(path), text };
}

const pythonModule = (name: string): string => `${name.replaceAll('.', '/')}.py`;

/** The files that a Python, JavaScript or C source may import. Not all of them exist. */
function listImports({ path, text }: FoundSource): readonly string[] {
  const names = path.endsWith('.py')
    ? [...text.matchAll(/^[ \t]*(?:from +([\w.]+) +import +\(?|import +)([\w., ]*)/gm)].flatMap(
        ([, from, list = '']) => {
          const items = list.split(',').map((item) => item.trim().split(' ')[0] ?? '');
          return (from === undefined ? items : [from, ...items.map((item) => `${from}.${item}`)]).map(pythonModule);
        },
      )
    : [...text.matchAll(/(?:\b(?:from|import|require)[ (]*['"](?=\.)|#include *")([^'"\n]+)/g)].map(
        ([, name = '']) => name,
      );
  return names.map((name) => join(dirname(path), name));
}

/**
 * The files that the program's command and its build name, and the student's own files that those import. If `named`
 * has files, they are taken instead. Throws a usage failure if there is no file.
 */
export function findSources({ command, build = '' }: Program, named: readonly string[]): readonly FoundSource[] {
  if (named.length > 0) return named.map(readSource);
  const words = [...listWords(command), ...listWords(build)];
  const candidates = words
    .map((word, i) => (words[i - 1] === '-m' ? pythonModule(word) : word))
    .filter((word) => isSourceName(word) && !word.endsWith('.jar'));
  const found = new Map<string, FoundSource>();
  function add(path: string): void {
    if (!isSourceName(path) || !isFile(path) || isLibrary(path) || found.has(realpathSync(path))) return;
    const source = readSource(path);
    found.set(realpathSync(path), source);
    for (const imported of listImports(source)) add(imported);
  }
  for (const path of candidates) add(path);
  if (found.size > 0) return [...found.values()];
  const missing = candidates.find((path) => !isFile(path) && !path.includes('*'));
  throw usageFailure(
    missing === undefined
      ? 'the report shows your source code, but the command names no source file: add --source FILE for each file'
      : `there is no file ${missing}`,
    missing === undefined ? undefined : 'file',
  );
}
