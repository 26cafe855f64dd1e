/** The tables of docs/reference/ are current. `npm run generate` generates them again. */
import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { faultNotes, helpTopics } from '../../services/lab/help/help.ts';
import { clockAlgorithms } from '../../shared/algorithms/clocks/index.ts';
import { electionNames } from '../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../shared/algorithms/locks/index.ts';
import { generators, tableNamesIn, unwritten, updateTables } from '../helpers/docs/tables.ts';
import { loadProgram } from '../helpers/interface/source.ts';

const read = (path) => readFileSync(path, 'utf8');
const pages = readdirSync('docs/reference')
  .map((name) => `docs/reference/${name}`)
  .filter((path) => tableNamesIn(read(path)).length > 0);

it.each(pages)('%s has current tables', async (path) => {
  const current = updateTables(read(path));
  await expect(current, 'A table is out of date. Run: npm run generate').toMatchFileSnapshot(resolve(path));
  const incompleteRows = current.split('\n').filter((line) => line.includes(unwritten));
  expect(incompleteRows, `Replace "${unwritten}" in ${path}.`).toEqual([]);
});

it('shows each generated table on exactly one page', () => {
  expect(pages.flatMap((path) => tableNamesIn(read(path))).toSorted()).toEqual(Object.keys(generators).toSorted());
});

it('has the notes in `help faults` to which faults.md refers', async () => {
  expect(helpTopics.get('faults')?.format(await loadProgram())).toContain(faultNotes);
});

it('keeps a written cell, adds a missing row and removes an unknown one', () => {
  const page =
    '<!-- generated: events -->\n| `node.stopped` | a \\| b | `old` |\n| `node.unknown` | c | |\n<!-- end -->';
  const updated = updateTables(page);
  expect(updated).toContain('| `node.stopped` | a \\| b | `how` |');
  expect(updated).toContain(`| \`node.started\` | ${unwritten} |`);
  expect(updated).not.toContain('node.unknown');
});

it.each([
  ['docs/2-clocks.md', Object.keys(clockAlgorithms)],
  ['docs/3-elections.md', electionNames],
  ['docs/4-locks.md', lockNames],
])('%s has a table row for each algorithm', (path, names) => {
  const firstCells = [...read(path).matchAll(/^\| `?([\w-]+)/gm)].map(([, name]) => name.toLowerCase());
  expect(firstCells).toEqual(expect.arrayContaining(names.filter((name) => name !== 'program')));
});
