/** Runs the compiler on the type-level tests in `test/types/`. An `@ts-expect-error` on a line that compiles is itself an error. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { filesUnder, load } from '../architecture/sources.ts';

const root = join(import.meta.dirname, '..', '..');

function compile(project: string) {
  const tsc = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, '-p', project, '--pretty', 'false'], {
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
}

it('the compiler rejects every line that the type-level tests mark, and no other', { timeout: 120_000 }, () => {
  expect(compile(join(root, 'test', 'types'))).toEqual({ status: 0, output: '' });
});

it('the type-level tests fail if instants lose their timescale', { timeout: 120_000 }, () => {
  const copy = mkdtempSync(join(tmpdir(), 'lockstep-types-'));
  onTestFinished(() => rmSync(copy, { recursive: true, force: true }));
  for (const path of ['package.json', 'shared/core/time.ts', 'test/types/time.ts'])
    cpSync(join(root, path), join(copy, path));
  const config = {
    extends: join(root, 'tsconfig.json'),
    compilerOptions: { types: [] },
    files: ['test/types/time.ts'],
    include: [],
  };
  writeFileSync(join(copy, 'tsconfig.json'), JSON.stringify(config));
  const time = join(copy, 'shared', 'time.ts');
  writeFileSync(
    time,
    readFileSync(time, 'utf8').replace('readonly [timescale]: S', 'readonly [timescale]: S | Timescale'),
  );

  const { status, output } = compile(copy);
  expect(status).not.toBe(0);
  expect(output.match(/Unused '@ts-expect-error'/g)).toHaveLength(5);
});

it('no type-level test is outside test/types/, where no compiler would read it', () => {
  const others = filesUnder(root, 'test').filter((path) => path.endsWith('.ts') && !path.startsWith('test/types/'));
  const typeLevel = /\/\/ @ts-expect-error\s|\b(?:expectTypeOf|assertType)\s*[<(]/;
  expect([...load(root, others)].filter(([, text]) => typeLevel.test(text)).map(([path]) => path)).toEqual([]);
});
