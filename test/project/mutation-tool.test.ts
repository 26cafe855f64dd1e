import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { chooseTests, findImporters } from '../../tools/mutation-testing/closest-tests.ts';
import { selectMutants } from '../../tools/mutation-testing/generate.ts';
import { areas, readMutations } from '../../tools/mutation-testing/list.ts';
import { applyMutant } from '../../tools/mutation-testing/mutant.ts';
import { select } from '../../tools/mutation-testing/selection.ts';
import { findTargets } from '../../tools/mutation-testing/targets.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

const hasGit = spawnSync('git', ['--version']).status === 0;

it.skipIf(!hasGit)('finds the changed lines and the new files of the product', () => {
  const root = temporaryFolder();
  const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  const write = (name, letters) => writeFileSync(join(root, 'shared', name), `${[...letters].join('\n')}\n`);
  mkdirSync(join(root, 'shared'));
  for (const name of ['same.ts', 'changed.ts', 'removed.ts']) write(name, 'abcdef');
  git('init');
  git('add', '.');
  const before = git('write-tree');
  for (const name of ['changed.ts', 'new.ts', 'notes.md']) write(name, 'XbdYZef');
  rmSync(join(root, 'shared/removed.ts'));
  expect(findTargets(root, [], before)).toEqual([
    { file: 'shared/changed.ts', lines: new Set([1, 4, 5]) },
    { file: 'shared/new.ts' },
  ]);
  expect(findTargets(root, ['shared/same.ts'])).toEqual([{ file: 'shared/same.ts' }]);
});

it('keeps the precedence, and leaves out wording and other lines', () => {
  const source = "true;\na && b && c;\n'a b';";
  const mutant = (mutatorName, line, column, replacement) => ({
    mutatorName,
    location: { start: { line, column: 0 }, end: { line, column } },
    replacement,
  });
  const selected = selectMutants({ file: 'a.ts', lines: new Set([2, 3]) }, source, [
    mutant('BooleanLiteral', 0, 4, 'false'),
    mutant('LogicalOperator', 1, 6, 'a || b'),
    mutant('StringLiteral', 2, 5, '""'),
  ]);
  expect(selected.map((one) => applyMutant(source, one))).toEqual(["true;\n(a || b) && c;\n'a b';"]);
});

it('chooses the tests that load a file or have its name, closest first, but none that reads the lists', () => {
  const load = (name) => ['import', `'../shared/a/${name}.ts';`].join(' ');
  const tests = {
    'test/far.slow.test.ts': load('user'),
    'test/far.test.ts': load('user'),
    'test/far.integration.test.ts': load('b'),
    'test/unrelated.test.ts': '',
    'test/reads-lists.test.ts': [load('b'), load('list').replace('../shared/a', '../tools/mutation-testing')].join(
      '\n',
    ),
    'test/shared/a.slow.test.ts': '',
    'test/shared/a/b.test.ts': '',
  };
  const sources = { ...tests, 'shared/a/user.ts': load('b').replace('../shared/a', '.') };
  expect(chooseTests('shared/a/b.ts', Object.keys(tests), findImporters(new Map(Object.entries(sources))))).toEqual({
    close: ['test/shared/a/b.test.ts', 'test/far.test.ts', 'test/shared/a.slow.test.ts'],
    other: ['test/far.slow.test.ts'],
  });
});

it.each([
  ['shared/absent', 'shared/absent'],
  ['checkers:absent.ts', 'absent.ts'],
  ['services --since HEAD', 'list services'],
  ['checkers test/absent.test.ts', 'absent.test.ts'],
  ['--sample 0', '--sample 0'],
])('refuses %s', (args, cause) => expect(select(process.cwd(), args.split(' '))).rejects.toThrow(cause));

it('finds the tests of a program in the folder of its name', () =>
  expect(chooseTests('services/a.cjs', ['test/services/a/b.test.ts'], new Map()).close).toHaveLength(1));

/** A project of one test, and one source that consists of its listed fragments. The real source may have changed. */
function writeListedFragments() {
  const root = temporaryFolder();
  writeFileSync(join(root, 'a.test.ts'), '');
  const byFile = Map.groupBy(readMutations(areas[0]), ({ file }) => file);
  const [file, listed] = byFile
    .entries()
    .find(
      ([, all]) => all.length > 2 && all.every((a) => all.every((b) => a === b || !a.original.includes(b.original))),
    );
  mkdirSync(join(root, dirname(file)), { recursive: true });
  writeFileSync(join(root, file), listed.map(({ original }) => original).join('\n'));
  return { root, file, list: `${areas[0]}:${file}` };
}

it('takes a test file as a test to run, and not as a source', async () => {
  const { root, list } = writeListedFragments();
  const { tests, mutants } = await select(root, [list, 'a.test.ts', '--sample', '2']);
  expect([tests, mutants.length]).toEqual([['a.test.ts'], 2]);
});

it('refuses a list with a fragment that its source no longer has, whichever mutants it would sample', async () => {
  const { root, file } = writeListedFragments();
  writeFileSync(join(root, file), '');
  await expect(select(root, ['--sample', '1'])).rejects.toThrow(`${file}: 0 matches`);
});
