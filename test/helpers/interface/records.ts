/**
 * The records of the public interface: every `surface*.json` of a release. The tests run once
 * for each record, so a new release only needs its file. `record.ts` writes one.
 */
import { fileURLToPath } from 'node:url';
import { readReleased, releasedFiles } from '../released-files.ts';

export const root = fileURLToPath(new URL('../../..', import.meta.url));

/** The further runs of `check` and their key `warnings` are gone, with an upgrade step in the changelog of 0.15.0. */
function omitFurtherRuns(name: string, value) {
  if (name.startsWith('check bully --stage last-node ')) return undefined;
  return name.startsWith('check ') && Array.isArray(value) ? value.filter((key) => key !== 'warnings') : value;
}

export const records = releasedFiles('*/surface*.json').map((file) => ({
  file,
  surface: JSON.parse(readReleased(file), omitFurtherRuns),
}));

/** The records that have a section, as rows for `it.each`. The section may be nested: `env.node`. */
export const recordsOf = (section: string) =>
  records.flatMap(({ file, surface }) => {
    const recorded = section.split('.').reduce((value, key) => value?.[key], surface);
    return recorded === undefined ? [] : [{ file, recorded }];
  });

/** Every command line whose `--json` output is in a record. */
export const recordedCommandLines = [
  ...new Set(recordsOf('jsonKeys').flatMap(({ recorded }) => Object.keys(recorded))),
];

/** The recorded items that were not found, each with a prefix that says where it belongs. */
export function missingFrom(found, recorded, prefix = '') {
  const present = new Set(found ?? []);
  return recorded.filter((item) => !present.has(item)).map((item) => `${prefix}${item}`);
}

/** `missingFrom` for a table of lists. */
export const missingFromEach = (found, recorded) =>
  Object.entries(recorded).flatMap(([name, items]) =>
    found[name] === undefined ? [name] : missingFrom(found[name], items, `${name}: `),
  );

/** Throws if anything is missing. The notes help to tell a removal from a command that failed. */
export function assertNothingMissing(file, missing, notes = []) {
  if (missing.length === 0) return;
  const advice =
    'Programs depend on released names. If you renamed one, keep the old name as an alias. Do not edit the record.';
  throw new Error(
    [
      `Released in ${file}, and missing from this version:`,
      ...missing.map((item) => `  ${item}`),
      advice,
      ...notes,
    ].join('\n'),
  );
}
