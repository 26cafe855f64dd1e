/**
 * Asks the tests whether they notice small bugs, one at a time: `npm run test:planted -- checkers`, or `checkers:order.ts` for those of one file;
 * with `--close` only the closest tests, which takes a second or two for each.
 *
 * Each list beside this file is an area. In a copy of the project one fragment of a source is replaced, and the tests are run that are closest;
 * where these notice nothing, all that load this source. A bug that none of them notices is told as missed: a test is missing, or the code is
 * not needed.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { createVitest } from 'vitest/node';

interface Bug {
  readonly file: string;
  readonly was: string;
  readonly is: string;
}

const root = join(import.meta.dirname, '..', '..');
/** The suites of `npm test` that start no processes. */
const suites = ['unit', 'golden', 'sim'];
const shared = (...names: readonly string[]): readonly string[] => names.map((name) => `unit/shared/${name}`);
/** Which tests are close to an area: parts of their paths. */
const close: Readonly<Record<string, readonly string[]>> = {
  checkers: shared('checkers', 'glossary'),
  clocks: [
    ...shared(
      'agreement',
      'berkeley',
      'cristian',
      'disciplin',
      'estimators',
      'marzullo',
      'oscillator',
      'strip',
      'sync-state',
      'track',
      'virtual-clock',
    ),
    'unit/paper/cristian',
  ],
  elections: [...shared('leadership', 'ring', 'votes', 'hirschberg', 'election-', 'member', 'search'), 'unit/paper/elections', 'sim/timed'],
  locks: [...shared('locks', 'links', 'register', 'search'), 'unit/paper/locks'],
  cluster: shared(
    'links',
    'heartbeat',
    'device',
    'host',
    'driver',
    'rules',
    'link-rules',
    'hybrid',
    'logical',
    'oracle',
    'plausible',
    'wire',
    'switch',
  ),
  services: ['unit/node', 'unit/console', 'unit/lab'],
};

/** `@ file`, and for each bug a line with what stands there and one with what stands there instead. */
function bugsIn(area: string): readonly Bug[] {
  const lines = readFileSync(join(import.meta.dirname, `${area}.txt`), 'utf8').split('\n');
  let file = '';
  return lines.flatMap((line, i) => {
    if (line.startsWith('@ ')) file = line.slice(2);
    return line.startsWith('- ') ? [{ file, was: line.slice(2), is: (lines[i + 1] ?? '').slice(2) }] : [];
  });
}

function copied(): string {
  const copy = mkdtempSync(join(tmpdir(), 'planted-'));
  const left: readonly string[] = ['node_modules', '.git', 'dist'];
  for (const name of readdirSync(root)) if (!left.includes(name)) cpSync(join(root, name), join(copy, name), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  return copy;
}

const told = ({ file, was, is }: Bug): string => `${file}: ${was} -> ${is === '' ? 'nothing' : is}`;
const lists = readdirSync(import.meta.dirname).flatMap((name) => (name.endsWith('.txt') ? [basename(name, '.txt')] : []));
const isQuick = process.argv.includes('--close');
const words = process.argv.slice(2).filter((word) => word !== '--close');
const asked = (words.length > 0 ? words : lists).map((word) => word.split(':') as [string, string?]);
const unknown = asked.find(([area]) => !lists.includes(area));
if (unknown !== undefined) {
  console.error(`there is no area ${unknown[0]}: name one of ${lists.join(', ')}, or one of its files, such as checkers:verdict.ts`);
  process.exit(2);
}
const planted = asked.map(([area, name = '']) => ({ area, bugs: bugsIn(area).filter(({ file }) => file.includes(name)) }));
const misplaced = planted
  .flatMap(({ bugs }) => bugs)
  .filter(({ file, was }) => !existsSync(join(root, file)) || readFileSync(join(root, file), 'utf8').split(was).length !== 2);
if (misplaced.length > 0) {
  console.error(['These do not stand exactly once in their file, which has changed:', ...misplaced.map((bug) => `  ${told(bug)}`)].join('\n'));
  process.exit(2);
}

const copy = copied();
process.on('exit', () => rmSync(copy, { recursive: true, force: true }));
const vitest = await createVitest({ root: copy, project: suites, watch: false, bail: 1, testTimeout: 300_000, reporters: [{}] });
await vitest.standalone();

async function passes(area: string): Promise<boolean> {
  const tests = await vitest.globTestSpecifications([...(close[area] ?? [])]);
  const { unhandledErrors } = await vitest.runTestSpecifications(tests);
  // The result itself also lists the files of earlier areas, as their last bug left them.
  return unhandledErrors.length === 0 && tests.every(({ testModule }) => testModule?.state() === 'passed');
}

/** Whether all tests pass that load any of these sources. */
function passesWherever(files: readonly string[]): boolean {
  const options = [...suites.flatMap((name) => ['--project', name]), '--bail', '1', '--reporter', 'dot', '--passWithNoTests'];
  const program = join(copy, 'node_modules', 'vitest', 'vitest.mjs');
  return spawnSync(process.execPath, [program, 'related', '--run', ...files, ...options], { cwd: copy, stdio: 'ignore' }).status === 0;
}

async function isNoticed(area: string, { file, was, is }: Bug): Promise<boolean> {
  const path = join(copy, file);
  const source = readFileSync(path, 'utf8');
  const write = (text: string): void => {
    writeFileSync(path, text);
    vitest.invalidateFile(path);
  };
  write(source.replace(was, () => is));
  const noticed = !(await passes(area)) || (!isQuick && !passesWherever([file]));
  write(source);
  return noticed;
}

/** Before and after the bugs of an area: tests that fail anyway would seem to notice all of them. */
async function control(area: string): Promise<void> {
  if (await passes(area)) return;
  console.error(`the tests of ${area} fail without any bug: mend them first`);
  process.exit(1);
}

if (!isQuick && !passesWherever([...new Set(planted.flatMap(({ bugs }) => bugs.map(({ file }) => file)))])) {
  console.error('tests that load these sources fail without any bug: `npm test` names them');
  process.exit(1);
}

let missed = 0;
for (const { area, bugs } of planted) {
  await control(area);
  let noticed = 0;
  for (const bug of bugs) {
    const found = await isNoticed(area, bug);
    console.log(`${found ? 'noticed' : 'MISSED '}  ${told(bug)}`);
    if (found) noticed += 1;
  }
  await control(area);
  missed += bugs.length - noticed;
  console.log(`${area}: ${noticed} of ${bugs.length} noticed`);
}
await vitest.close();
process.exit(missed === 0 ? 0 : 1);
