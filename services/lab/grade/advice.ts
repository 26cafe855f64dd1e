/** What the lecturer is told about files that were not run, as clauses without a full stop. */
import { posix } from 'node:path';
import { quoteArgument } from '../../common/program/command.ts';
import { formatNames, isLibrary, isOtherArchive } from './file-names.ts';
import { type Listing, mayBeProgram } from './source-files.ts';

const maxNames = 20;

function formatCommand(path: string): string | undefined {
  const name = posix.basename(path);
  const starter = /\.py$/i.test(name) ? 'python3' : /\.[cm]?[jt]s$/i.test(name) ? 'node' : undefined;
  return starter && `-- ${starter} ${quoteArgument(name)}`;
}

export function adviseOnLanguage(path: string): string {
  const command = formatCommand(path);
  return `${path} needs another command${command === undefined ? '' : `: grade again with ${command}`}`;
}

/** Returns `undefined` if every file that could be the program is a candidate, or is among `named`. */
export function describeFilesNotRun(
  { others }: Listing,
  named: readonly (string | undefined)[] = [],
): string | undefined {
  const files = others.filter((file) => mayBeProgram(file) && !named.includes(file.path));
  if (files.length === 0) return undefined;
  const names = formatNames(
    files.map(({ path }) => path),
    maxNames,
  );
  const other = files.find(({ reason }) => reason === 'other-language');
  const command = other && (formatCommand(other.path) ?? 'another command');
  const language = command === undefined ? '' : `; ${other?.path} needs ${command}`;
  return `${names} could be the program, but did not run. Keep only the program that counts, and grade again${language}`;
}

/** Says why a submission has no candidate. */
export function describeMissingProgram(
  listing: Listing,
  files: readonly string[],
): { readonly problem: string; readonly remarks: readonly string[] } {
  const { wanted, rivals, needsOtherCommand } = listing;
  const describeRest = (named: readonly string[]): readonly string[] =>
    [describeFilesNotRun(listing, [...named, needsOtherCommand]) ?? []].flat();
  if (rivals.length > 0)
    return {
      problem: `several files could be ${wanted}: ${formatNames(rivals, 10)}`,
      remarks: describeRest(rivals.slice(0, 10)),
    };
  const own = files.filter((path) => !isLibrary(path));
  const archive = own.find(isOtherArchive);
  const notebook = own.find((path) => /\.ipynb$/i.test(path));
  return {
    problem: `there is no file ${wanted}`,
    remarks: [
      ...(files.length === 0 ? ['the submission has no files'] : []),
      ...(own.length === 0 ? [] : [`the submission has ${formatNames(own, 5)}`]),
      ...(archive === undefined ? [] : [`only zip files are unpacked: unpack ${archive}, and grade its files`]),
      ...(notebook === undefined ? [] : [`a notebook is not run: export ${notebook} as a script, and grade that`]),
      ...describeRest(own.slice(0, 5)),
    ],
  };
}
