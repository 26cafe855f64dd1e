/** What a source file imports. */
import { posix } from 'node:path';
import { stemOf } from '../submissions/entries.ts';

const pythonImport = /^[ \t]*(?:from[ \t]+([\w.]+)|import[ \t]+([\w., ]+))/gm;
const quotedImport = /\b(?:from|import|require|include)[ (]{0,2}['"]([^'"\n]+)['"]/g;

/** The names of the imported modules, without their folders and extensions. */
const listImports = (source: string): readonly string[] => [
  ...[...source.matchAll(pythonImport)].flatMap(([, from, names]) => (from ?? names ?? '').split(/[., ]+/)),
  ...[...source.matchAll(quotedImport)].map(([, path = '']) => stemOf(posix.basename(path))),
];

/** Also finds the import in a notebook. The bound keeps the search fast in a very long line. */
export const importsLibrary = (source: string): boolean =>
  /\b(?:import|from|require)\b.{0,200}\blockstep\b/.test(source);

export const startsProcesses = (source: string): boolean =>
  listImports(source).some((name) => /^(?:subprocess|(?:node:)?child_process)$/.test(name));

/** Returns `programs`, and those of `files` that they import, directly or not. Only the names are compared. */
export function findImportedFiles(
  programs: readonly string[],
  files: readonly string[],
  sourceOf: (path: string) => string,
): ReadonlySet<string> {
  const byName = Map.groupBy(files, (path) => stemOf(posix.basename(path)));
  const found = new Set(programs);
  for (const path of found)
    for (const imported of listImports(sourceOf(path)).flatMap((name) => byName.get(name) ?? [])) found.add(imported);
  return found;
}
