/**
 * Mutation testing: checks that the tests detect small bugs, one at a time. `npm run test:mutation -- checkers` runs
 * one area, and `checkers:order.ts` one file of it. `--close` runs only the closest tests, which takes a second or two
 * per mutation. `--sample 30 --seed 7` takes a random sample.
 *
 * Each list in this folder is an area. A mutation replaces one source fragment in a copy of the project. The closest
 * tests run first, then all tests that load the source, until one fails. That test must pass without the mutation. If
 * none fails, the mutation is reported as missed: a test is missing, or the code is not needed.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { inspect, parseArgs } from 'node:util';
import { createVitest, type TestSpecification } from 'vitest/node';
import { areas, drawSample, findStale, type Mutation, readMutations } from './list.ts';

const root = join(import.meta.dirname, '../../..');
/** The suites that start no cluster of processes. */
const suites = ['unit', 'golden', 'sim', 'slow'];
const under = (folder: string, ...names: readonly string[]): readonly string[] =>
  names.map((name) => `test/${folder}/${name}`);
const modelCheck = 'test/shared/simulation/model-check/';
/** The closest tests of each area, as path filters for vitest. */
const close: Readonly<Record<string, readonly string[]>> = {
  checkers: under('shared', 'checkers/'),
  clocks: under('shared', 'algorithms/clocks/', 'runtime/driver/virtual-clock', 'runtime/clock-agreement'),
  elections: [...under('shared', 'algorithms/failure-detector/', 'algorithms/elections/', 'runtime/node/'), modelCheck],
  exercises: ['test/shared/teaching/exercises/', 'test/services/web/views/exercises/'],
  locks: [...under('shared/algorithms', 'locks/', 'retransmission/', 'ledger/'), modelCheck],
  cluster: [
    ...under('shared/algorithms', 'retransmission/', 'failure-detector/', 'logical-clocks/'),
    'test/shared/runtime/',
  ],
  services: [
    'test/shared/core/backoff',
    'test/shared/monitor/',
    ...under('services', 'common/', 'node/', 'console/', 'lab/'),
  ],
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

interface Failure {
  readonly description: string;
  /** Runs the tests that failed again. */
  rerun(): Promise<Failure | undefined>;
}

/** Runs tests in this process, which is quick to start. The run stops at the first failure. */
async function runTests(tests: readonly TestSpecification[]): Promise<Failure | undefined> {
  if (tests.length === 0) return undefined;
  const { unhandledErrors } = await vitest.runTestSpecifications([...tests]);
  // The run's own result also lists the test files of earlier runs, in the state of their last mutation.
  const unpassed = tests.filter(({ testModule }) => testModule?.state() !== 'passed');
  if (unpassed.length === 0 && unhandledErrors.length === 0) return undefined;
  // The files after the first failure have no result.
  const failed = unpassed.filter(({ testModule }) => testModule?.state() === 'failed');
  const failedTests = failed.flatMap(({ testModule }) => [...(testModule?.children.allTests('failed') ?? [])]);
  const description = [
    ...(failed.length > 0 ? failed : unpassed).map(({ moduleId }) => `${relative(copy, moduleId)} did not pass`),
    ...failedTests.map((test) => `${test.fullName}: ${test.result().errors?.[0]?.message}`),
    ...unhandledErrors.map((error) => inspect(error)),
  ].join('\n');
  return { description, rerun: () => runTests(failed.length > 0 ? failed : tests) };
}

/** Runs a command of vitest in a process of its own. The run stops at the first failure. */
async function runVitest(...args: readonly string[]): Promise<Failure | undefined> {
  const report = join(copy, 'mutation-report.json');
  rmSync(report, { force: true });
  const options = ['--bail=1', '--reporter=json', `--outputFile=${report}`, '--passWithNoTests'];
  const program = join(copy, 'node_modules', 'vitest', 'vitest.mjs');
  const projects = suites.map((name) => `--project=${name}`);
  const child = spawn(process.execPath, [program, ...args, ...projects, ...options], { stdio: 'ignore' });
  const [status] = await once(child, 'close');
  if (status === 0) return undefined;
  const results: readonly { name: string; status: string }[] = existsSync(report)
    ? JSON.parse(readFileSync(report, 'utf8')).testResults
    : [];
  const failed = results.flatMap(({ name, status }) => (status === 'failed' ? [relative(copy, name)] : []));
  const again = failed.length > 0 ? ['run', ...failed] : args;
  return { description: `npx vitest ${again.join(' ')} did not pass`, rerun: () => runVitest(...again) };
}

/** The closest tests of the area in three groups: those named after the source or its folder, the rest, and the slow ones. */
async function groupCloseTests(area: string, file: string): Promise<readonly (readonly TestSpecification[])[]> {
  const names = [`/${basename(file, '.ts')}.test.`, `/${basename(dirname(file))}.test.`, `/unit/${dirname(file)}/`];
  const rankOf = ({ moduleId, project }: TestSpecification): number =>
    project.name === 'slow' ? 2 : names.some((name) => moduleId.includes(name)) ? 0 : 1;
  const tests = await vitest.globTestSpecifications([...(close[area] ?? [])]);
  return [0, 1, 2].map((rank) => tests.filter((test) => rankOf(test) === rank));
}

async function findFailure(area: string, file: string): Promise<Failure | undefined> {
  for (const tests of await groupCloseTests(area, file)) {
    const failure = await runTests(tests);
    if (failure !== undefined) return failure;
  }
  return isQuick ? undefined : runVitest('related', '--run', file);
}

/** Returns the failure that the mutation causes, if any. */
async function tryMutation(area: string, { file, original, replacement }: Mutation): Promise<Failure | undefined> {
  const path = join(copy, file);
  const source = readFileSync(path, 'utf8');
  const write = (text: string): void => {
    writeFileSync(path, text);
    vitest.invalidateFile(path);
  };
  write(source.replace(original, () => replacement));
  const failure = await findFailure(area, file);
  write(source);
  // A test that always fails would seem to notice every mutation.
  const withoutMutation = await failure?.rerun();
  if (withoutMutation !== undefined) {
    console.error(`${withoutMutation.description}\nthese tests fail without any mutation: fix them first`);
    process.exit(1);
  }
  return failure;
}

let missed = 0;
for (const { area, mutations } of sampled) {
  let noticed = 0;
  for (const mutation of mutations) {
    const failure = await tryMutation(area, mutation);
    console.log(`${failure === undefined ? 'MISSED ' : 'noticed'}  ${formatMutation(mutation)}`);
    if (failure === undefined) continue;
    console.log(`           ${failure.description.split('\n')[0]}`);
    noticed += 1;
  }
  missed += mutations.length - noticed;
  console.log(`${area}: ${noticed} of ${mutations.length} noticed`);
}
await vitest.close();
process.exit(missed === 0 ? 0 : 1);
