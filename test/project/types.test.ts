/** Runs the compiler on the type-level tests in `test/project/types/`. An `@ts-expect-error` on a line that compiles is itself an error. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { filesUnder, load } from '../helpers/architecture/sources.ts';

const root = join(import.meta.dirname, '../..');

function compile(project: string) {
  const tsc = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, '-p', project, '--pretty', 'false'], {
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
}

it('the compiler rejects every line that the type-level tests mark, and no other', { timeout: 120_000 }, () => {
  expect(compile(join(root, 'test/project/types'))).toEqual({ status: 0, output: '' });
});

it('no type-level test is outside test/project/types/, where no compiler would read it', () => {
  const others = filesUnder(root, 'test').filter(
    (path) => path.endsWith('.ts') && !path.startsWith('test/project/types/'),
  );
  const typeLevel = /\/\/ @ts-expect-error\s|\b(?:expectTypeOf|assertType)\s*[<(]/;
  expect([...load(root, others)].filter(([, text]) => typeLevel.test(text)).map(([path]) => path)).toEqual([]);
});
