/**
 * `npm run test:mutation`: checks that the tests catch small bugs, one at a time, in a copy of the project. The closest
 * tests run first, then all that load the source, until one fails. If none fails, a test is missing, the code is not
 * needed, or the mutant changes nothing.
 */
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { filesUnder, load } from '../../test/helpers/architecture/sources.ts';
import { chooseTests, findImporters } from './closest-tests.ts';
import { applyMutant, describeMutant, type Mutant } from './mutant.ts';
import { select, usage } from './selection.ts';
import { type Failure, startTestRunner } from './test-runner.ts';

const root = join(import.meta.dirname, '../..');
const { mutants, total, isCloseOnly, tests } = await select(root, process.argv.slice(2)).catch((error: Error) => {
  console.error(`${error.message.trim()}\n${usage}`);
  process.exit(2);
});
console.log(`Mutants to try: ${mutants.length} of ${total}`);
if (mutants.length === 0) process.exit(0);

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-mutation-')));
process.on('exit', () => {
  // Windows cannot remove the working directory.
  process.chdir(root);
  rmSync(folder, { recursive: true, force: true });
});
const copy = join(folder, 'lockstep');
const files = filesUnder(root);
for (const file of files) cpSync(join(root, file), join(copy, file));
symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
// Tests read files by relative paths, and the hints of a command depend on the working directory.
process.chdir(copy);
// Each run starts a new worker, which would otherwise compile all sources again.
process.env.NODE_COMPILE_CACHE = join(folder, 'cache');

const modules = files.filter((file) => /\.tsx?$/.test(file));
const importers = findImporters(load(copy, modules));
const runner = await startTestRunner(copy);
/** The tests that are known to pass without a mutant. */
const passing = new Set<string>();

function write(file: string, text: string): void {
  writeFileSync(join(copy, file), text);
  runner.invalidate(join(copy, file));
}

/** A test that always fails would seem to catch every mutant. */
async function requirePass(test: string): Promise<void> {
  const failure = passing.has(test) ? undefined : await runner.run([test]);
  if (failure !== undefined) {
    console.error(`${failure.reason}\n${test} fails without any mutant: fix it first`);
    process.exit(1);
  }
  passing.add(test);
}

async function tryMutant(source: string, mutant: Mutant): Promise<Failure | undefined> {
  const { close, other } =
    tests.length > 0 ? { close: tests, other: [] } : chooseTests(mutant.file, runner.tests, importers);
  write(mutant.file, applyMutant(source, mutant));
  const failure = (await runner.run(close)) ?? (isCloseOnly ? undefined : await runner.run(other));
  write(mutant.file, source);
  if (failure !== undefined) await requirePass(failure.test);
  return failure;
}

let caught = 0;
for (const mutant of mutants) {
  const source = readFileSync(join(copy, mutant.file), 'utf8');
  const failure = await tryMutant(source, mutant);
  console.log(`${failure === undefined ? 'MISSED ' : 'noticed'}  ${describeMutant(source, mutant)}`);
  if (failure === undefined) continue;
  console.log(`           ${failure.test}: ${failure.reason.split('\n')[0]?.slice(0, 160)}`);
  caught += 1;
}
console.log(`${caught} of ${mutants.length} noticed`);
await runner.close();
process.exit(caught === mutants.length ? 0 : 1);
