/** Clauses about files that did not give the score. Both the lecturer and the student read them. */
import { posix } from 'node:path';
import { quoteArgument } from '../../common/program/command.ts';
import { findInterpreter } from './commands.ts';
import { formatNames, isLibrary, isNotebook, isOtherArchive } from './file-names.ts';
import type { Alternative, Listing } from './source-files.ts';

const maxNames = 20;

export const formatPaths = (files: readonly Alternative[]): string =>
  formatNames(
    files.map(({ path }) => path),
    maxNames,
  );

export function adviseOnLanguage(path: string): string {
  const name = posix.basename(path);
  const interpreter = findInterpreter(name);
  return `${path} needs another command${interpreter === undefined ? '' : `: -- ${interpreter} ${quoteArgument(name)}`}`;
}

/** `finding` says why one of `files` may be the program. */
export function askToChoose(finding: string, files: readonly Alternative[] = []): string {
  const other = files.find(({ hasOtherLanguage }) => hasOtherLanguage);
  const language = other === undefined ? '' : `; ${adviseOnLanguage(other.path)}`;
  return `${finding}. Keep only the program that counts${language}`;
}

export const describeUnchecked = (files: readonly Alternative[]): string | undefined =>
  files.length === 0 ? undefined : askToChoose(`${formatPaths(files)} could be the program, but did not run`, files);

/** Names the alternatives that the note has not `named` yet. */
export function describeRest(
  { alternatives, needsOtherCommand }: Listing,
  named: readonly string[] = [],
): readonly string[] {
  const rest = alternatives.filter(({ path }) => path !== needsOtherCommand && !named.includes(path));
  return [describeUnchecked(rest) ?? []].flat();
}

/** Says why a submission has no candidate. */
export function describeMissingProgram(
  listing: Listing,
  files: readonly string[],
): { readonly problem: string; readonly remarks: readonly string[] } {
  const { wanted, rivals } = listing;
  if (rivals.length > 0)
    return {
      problem: `several files could be ${wanted}: ${formatNames(rivals, 10)}`,
      remarks: describeRest(listing, rivals.slice(0, 10)),
    };
  const own = files.filter((path) => !isLibrary(path));
  const archive = own.find(isOtherArchive);
  const notebook = own.find(isNotebook);
  return {
    problem: `there is no file ${wanted}`,
    remarks: [
      ...(files.length === 0 ? ['the submission has no files'] : []),
      ...(own.length === 0 ? [] : [`the submission has ${formatNames(own, 5)}`]),
      ...(archive === undefined ? [] : [`only zip files are unpacked: unpack ${archive}`]),
      ...(notebook === undefined ? [] : [`a notebook is not run: export ${notebook} as a script`]),
      ...describeRest(listing, own.slice(0, 5)),
    ],
  };
}
