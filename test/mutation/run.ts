/**
 * Mutation testing: checks that the tests detect small bugs, one at a time. `npm run test:mutation -- checkers` runs
 * one area, and `checkers:order.ts` one file of it. `--close` runs only the closest tests, which takes a second or two
 * per mutation. `--sample 30 --seed 7` takes a random sample.
 *
 * Each list in this folder is an area. A mutation replaces one source fragment in a copy of the project. The closest
 * tests run first. If they pass, all tests that load the source run. If those pass too, the mutation is reported as
 * missed: a test is missing, or the code is not needed.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { inspect, parseArgs } from 'node:util';
import { createVitest } from 'vitest/node';
import { areas, drawSample, findStale, type Mutation, readMutations } from './list.ts';

const root = join(import.meta.dirname, '..', '..');
/** The suites that start no cluster of processes. */
const suites = ['unit', 'golden', 'sim', 'slow'];
const shared = (...names: readonly string[]): readonly string[] => names.map((name) => `unit/shared/${name}`);
/** The closest tests of each area, as path filters for vitest. */
const close: Readonly<Record<string, readonly string[]>> = {
  checkers: [...shared('checkers/'), 'glossary'],
  clocks: [...shared('clocks/', 'host/virtual-clock'), 'unit/paper/cristian'],
  elections: [...shared('detector/', 'elections/', 'node/', 'model-check/'), 'unit/paper/elections', 'timed.test'],
  locks: [...shared('locks/', 'links/', 'register/', 'model-check/'), 'unit/paper/locks'],
  cluster: shared('links/', 'detector/', 'node/', 'host/', 'faults/', 'logical/', 'oracle', 'wire'),
  services: [...shared('backoff'), ...['common', 'node', 'console', 'lab'].map((name) => `unit/services/${name}/`)],
};

function copyProject(): string {
  const copy = mkdtempSync(join(tmpdir(), 'lockstep-mutation-'));
  const excluded: readonly string[] = ['node_modules', '.git', 'dist'];
  for (const name of readdirSync(root))
    if (!excluded.includes(name)) cpSync(join(root, name), join(copy, name), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  return copy;
}

const usage = 'usage: npm run test:mutation -- [AREA | AREA:FILE]... [--close] [--sample N [--seed N]]';
function reject(message: string): never {
  console.error(`${message}\n${usage}`);
  process.exit(2);
}

function parseOptions() {
  try {
    const options = { close: { type: 'boolean' }, sample: { type: 'string' }, seed: { type: 'string' } } as const;
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return reject((error as Error).message);
  }
}

const formatMutation = ({ file, original, replacement }: Mutation): string =>
  `${file}: ${original} -> ${replacement === '' ? 'nothing' : replacement}`;
const { values, positionals } = parseOptions();
const { close: isQuick = false, sample, seed = '1' } = values;
if (sample !== undefined && !/^[1-9]\d*$/.test(sample)) reject(`--sample ${sample}: expected a positive whole number`);
if (!/^\d{1,9}$/.test(seed)) reject(`--seed ${seed}: expected a whole number of at most nine digits`);

const selected = (positionals.length > 0 ? positionals : areas).map((argument) => {
  const [area = '', name = ''] = argument.split(':');
  if (!areas.includes(area))
    reject(
      `there is no area ${area}: name one of ${areas.join(', ')}, or one of its files, such as checkers:verdict.ts`,
    );
  const mutations = readMutations(area).filter(({ file }) => file.includes(name));
  if (mutations.length === 0) reject(`the area ${area} has no mutation in a file ${name}`);
  return { area, mutations };
});
const all = selected.flatMap(({ mutations }) => mutations);
const stale = findStale(root, all);
if (stale.length > 0) {
  console.error(['These fragments do not occur exactly once in their file:', ...stale].join('\n  '));
  process.exit(2);
}
const chosen = new Set(sample === undefined ? all : drawSample(all, Number(sample), Number(seed)));
if (sample !== undefined) console.log(`${chosen.size} of ${all.length} mutations, --seed ${seed}`);
const sampled = selected
  .map(({ area, mutations }) => ({ area, mutations: mutations.filter((mutation) => chosen.has(mutation)) }))
  .filter(({ mutations }) => mutations.length > 0);

const copy = copyProject();
// Tests read files by relative paths, and the hints of a command depend on the working directory.
process.chdir(copy);
process.on('exit', () => {
  // Windows cannot remove the working directory.
  process.chdir(root);
  rmSync(copy, { recursive: true, force: true });
});
const vitest = await createVitest({
  root: copy,
  project: suites,
  watch: false,
  bail: 1,
  testTimeout: 300_000,
  reporters: [{}],
});
await vitest.standalone();

/** Runs the closest tests of an area, and describes what failed. The list is empty if all pass. */
async function findCloseFailures(area: string): Promise<readonly string[]> {
  const tests = await vitest.globTestSpecifications([...(close[area] ?? [])]);
  const { unhandledErrors } = await vitest.runTestSpecifications(tests);
  // The run's own result also lists the test files of earlier areas, in the state of their last mutation.
  const unpassed = tests.filter(({ testModule }) => testModule?.state() !== 'passed');
  // The run stops at the first failure, so the later files have no result.
  const first = unpassed.find(({ testModule }) => testModule?.state() === 'failed') ?? unpassed[0];
  const failedTests = [...(first?.testModule?.children.allTests('failed') ?? [])];
  return [
    ...(first === undefined ? [] : [`${relative(copy, first.moduleId)} did not pass`]),
    ...failedTests.map((test) => `${test.fullName}: ${test.result().errors?.[0]?.message}`),
    ...unhandledErrors.map((error) => inspect(error)),
  ];
}

/** Whether all tests pass that load any of these sources. */
function relatedTestsPass(files: readonly string[]): boolean {
  const options = [
    ...suites.flatMap((name) => ['--project', name]),
    '--bail',
    '1',
    '--reporter',
    'dot',
    '--passWithNoTests',
  ];
  const program = join(copy, 'node_modules', 'vitest', 'vitest.mjs');
  return (
    spawnSync(process.execPath, [program, 'related', '--run', ...files, ...options], { cwd: copy, stdio: 'ignore' })
      .status === 0
  );
}

async function isNoticed(area: string, { file, original, replacement }: Mutation): Promise<boolean> {
  const path = join(copy, file);
  const source = readFileSync(path, 'utf8');
  const write = (text: string): void => {
    writeFileSync(path, text);
    vitest.invalidateFile(path);
  };
  write(source.replace(original, () => replacement));
  const noticed = (await findCloseFailures(area)).length > 0 || (!isQuick && !relatedTestsPass([file]));
  write(source);
  return noticed;
}

/**
 * Runs before and after the mutations of an area, because a test that always fails would seem to detect all of them.
 */
async function requirePassingTests(area: string): Promise<void> {
  const failures = await findCloseFailures(area);
  if (failures.length === 0) return;
  console.error([...failures, `the tests of ${area} fail without any mutation: fix them first`].join('\n'));
  process.exit(1);
}

if (
  !isQuick &&
  !relatedTestsPass([...new Set(sampled.flatMap(({ mutations }) => mutations.map(({ file }) => file)))])
) {
  console.error(
    'tests that load these sources fail without any mutation: `npm test` or `npm run test:slow` names them',
  );
  process.exit(1);
}

let missed = 0;
for (const { area, mutations } of sampled) {
  await requirePassingTests(area);
  let noticed = 0;
  for (const mutation of mutations) {
    const found = await isNoticed(area, mutation);
    console.log(`${found ? 'noticed' : 'MISSED '}  ${formatMutation(mutation)}`);
    if (found) noticed += 1;
  }
  await requirePassingTests(area);
  missed += mutations.length - noticed;
  console.log(`${area}: ${noticed} of ${mutations.length} noticed`);
}
await vitest.close();
process.exit(missed === 0 ? 0 : 1);
