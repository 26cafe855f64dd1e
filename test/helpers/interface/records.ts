/**
 * The records of the public interface: every `surface*.json` in `test/fixtures/released/COMMIT/`. The tests run once
 * for each record, so a new release only needs its file. `record.ts` writes one.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../..', import.meta.url));

const folder = join(root, 'test/fixtures/released');

/** The path of a file that a release wrote, such as `6ff4177/saved-run.json`. */
export const releasedPath = (name: string): string => join(folder, name);

/** The names of the released files and folders that match, such as `6ff4177/saved-run.json`. Throws if there is none. */
export function releasedFiles(pattern: string): readonly string[] {
  const names = globSync(pattern, { cwd: folder }).map((name) => name.replaceAll('\\', '/'));
  if (names.length === 0) throw new Error(`no released file matches ${pattern}`);
  return names.toSorted();
}

export const records = globSync('*/surface*.json', { cwd: folder })
  .toSorted()
  .map((file) => ({ file, surface: JSON.parse(readFileSync(join(folder, file), 'utf8')) }));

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
