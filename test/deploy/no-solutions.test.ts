/**
 * The package, the image and the site contain no program that passes an assignment, except the Bully of chapter 5. The
 * solutions are in `test/`, which only the repository has, and in `docs/`, whose copies leave them out.
 */

import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { isSourceName } from '../../services/common/program/start-failure.ts';
import { renderManual } from '../../services/web/vite-plugins/manual/manual.ts';
import { filesUnder } from '../helpers/architecture/sources.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

const read = (path: string): string => readFileSync(path, 'utf8');
const expand = (path: string): readonly string[] => (statSync(path).isDirectory() ? filesUnder('.', path) : [path]);

/** What the package's build copies, beside what it compiles from the same folders. npm adds the README. */
const inPackage = [
  ...(/const dockerFiles = \[(.*?)\n\];/s.exec(read('tools/build/package.ts'))?.[1] ?? '').matchAll(/'(.+?)'/g),
].map(([, path]) => path);
const [ignored, ...inContext] = read('.dockerignore').match(/^\*$|(?<=^!).+/gm);
const shipped = [...new Set(['README.md', ...inPackage, ...inContext])]
  .filter((path) => path !== 'docs')
  .flatMap(expand);

/** The libraries, and Lockstep's own scripts that are not TypeScript. */
const isLockstep = (path: string): boolean =>
  /\.(?:ts|d\.cts|sh|cjs)$|\/(?:lockstep|python-host)\.[\w.]+$|^services\/sockets\/python\//.test(path);

/**
 * A program passes no stage unless it names a leader, enters, adjusts a clock or reports a timestamp. A skeleton
 * leaves that to the student, and mentions it only in a TODO or a comment. A program without our library cannot be
 * judged so, and always counts.
 */
function mayBeSolution(path: string, text: string): boolean {
  if (!/^\s*(?:run\()?class \w* ?(?:\(Node\):|extends Node\b)/m.test(text))
    return isSourceName(path) && !isLockstep(path);
  return text
    .split('\n')
    .some((line) => /^(?!.*TODO)[^#`/*]*\b(?:self|this)\.(?:follow|enter|adjust|report)\(/.test(line));
}

it('recognises every solution of the repository', () => {
  const solutions = ['solutions', 'should-pass', 'prototype']
    .flatMap((folder) => expand(`test/programs/${folder}`))
    .filter((path) => isSourceName(path) && !isLockstep(path));
  expect(solutions.length).toBeGreaterThan(20);
  expect(solutions.filter((path) => !mayBeSolution(path, read(path)))).toEqual([]);
});

it('builds the package and the image without test/, and without docs/ as it is', () => {
  expect(JSON.parse(read('package.json')).files).toEqual([
    'services/lab/lockstep.cjs',
    'services/installer/requirements.cjs',
    ...['page', 'program', 'docker'].map((folder) => `dist/${folder}`),
  ]);
  expect([ignored, inPackage]).toEqual(['*', expect.arrayContaining(['services', 'shared'])]);
  expect(inPackage).not.toContain('docs');
  expect(read('Dockerfile').split(' AS runtime')[1]).not.toMatch(/^COPY.*docs/m);
  expect(shipped.filter((path) => /^(?:test|docs)\//.test(path))).toEqual([]);
});

it('builds the site only from files that the package has too', () => {
  const sources = shipped.filter((path) => /^services\/web\/.*\.tsx?$/.test(path));
  const named = sources.flatMap((path) =>
    [...read(path).matchAll(/'!?(\.\.\/[^']*)'/g)].map(([, target]) => posix.join(posix.dirname(path), target)),
  );
  expect(named.some((path) => path.startsWith('services/starter/'))).toBe(true);
  // Only the licence and the manual are read from the root. The last test checks what the manual renders.
  expect(named.filter((path) => !/^(?:services|shared)\//.test(path))).toEqual(['.', '.']);
  expect(read('.github/workflows/pages.yml').match(/^ *path: .*/gm)).toEqual([expect.stringMatching(/ dist\/site$/)]);
});

it('ships no solution, and no other program than the one that sends nothing', () => {
  expect(shipped).toContain('services/starter/python/bully.py');
  expect(shipped.filter((path) => mayBeSolution(path, read(path)))).toEqual(['services/starter/silent.mjs']);
});

it('has a program only in chapter 5, in the rendered manual and in the copy for the package', async () => {
  const hasProgram = (text) => /class \w+\(Node\)|extends Node\b|#include/.test(text);
  const folder = temporaryFolder();
  execFileSync(process.execPath, ['tools/build/docs.ts', `${folder}/docs`]);
  const pagesIn = (root) => filesUnder(root, 'docs').filter((path) => hasProgram(read(`${root}/${path}`)));
  expect(pagesIn('.')).toContain('docs/reference/program-protocol.md');
  expect(pagesIn(folder)).toEqual(['docs/5-write-your-own.md']);
  const rendered = [...(await renderManual()).files].filter(([, text]) => hasProgram(text));
  expect(rendered.map(([path]) => path)).toEqual(['docs/5-write-your-own.html']);
});
