/** Clauses about files that did not give the score. Both the lecturer and the student read them. */
import { formatNames, isLibrary, isNotebook, isOtherArchive } from '../submissions/file-names.ts';
import type { Alternative, Listing } from './source-files.ts';

const maxNames = 20;

export const formatPaths = (files: readonly Alternative[]): string =>
  formatNames(
    files.map(({ path }) => path),
    maxNames,
  );

export const adviseOnLanguage = (path: string): string =>
  `${path} is in another language than the command's, so grade it without a command`;

/** `finding` says why another file may be the program. */
export const askToChoose = (finding: string): string => `${finding}. Keep only the program that counts`;

export const describeUnchecked = (files: readonly Alternative[]): string | undefined =>
  files.length === 0 ? undefined : askToChoose(`${formatPaths(files)} could be the program, but did not run`);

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
  const named = files.filter((path) => !isLibrary(path)).slice(0, 5);
  return { problem: `there is no file ${wanted}`, remarks: [...describeFiles(files), ...describeRest(listing, named)] };
}

/** What a submission has in place of a program. */
export function describeFiles(files: readonly string[]): readonly string[] {
  const own = files.filter((path) => !isLibrary(path));
  const archive = own.find(isOtherArchive);
  const notebook = own.find(isNotebook);
  return [
    ...(files.length === 0 ? ['the submission has no files'] : []),
    ...(own.length === 0 ? [] : [`the submission has ${formatNames(own, 5)}`]),
    ...(archive === undefined ? [] : [`only zip files are unpacked: unpack ${archive}`]),
    ...(notebook === undefined ? [] : [`a notebook is not run: export ${notebook} as a script`]),
  ];
}
