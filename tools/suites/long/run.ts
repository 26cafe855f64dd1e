/**
 * `npm run test:long -- [PART...]`: runs the named parts, or those that a release needs. It continues after a failure
 * and prints each part's time.
 */
import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { newestRelease } from '../../../test/helpers/releases.ts';
import { hashCheckout, listChanges } from './changes.ts';
import { seedDate } from './date.ts';
import { type Command, type Part, parts } from './parts.ts';

const width = Math.max(...parts.map(({ name }) => name.length));
const usage = [
  'usage: npm run test:long -- [PART...] [--continue] [--json]',
  '  --continue  leaves out what has already passed with exactly these sources',
  '  --json      only lists the named parts, or all, for the jobs of the nightly workflow',
  '',
  'A part with * runs only if you name it, or if its inputs have changed since the newest release.',
  ...parts.map(({ name, description, inputs }) => `  ${name.padEnd(width)} ${inputs ? '*' : ' '} ${description}`),
].join('\n');

function exitWithUsage(problem: string): never {
  console.error(`${problem}\n${usage}`);
  process.exit(2);
}

function readArguments() {
  const flag = { type: 'boolean' } as const;
  const options = { continue: flag, json: flag, help: flag } as const;
  try {
    const { values, positionals: names } = parseArgs({ options, allowPositionals: true });
    // Named parts need git only for `--continue`.
    const hash = values.continue || existsSync('.git') ? hashCheckout() : 'unknown';
    return { values, names, passedFolder: resolve('node_modules/.cache/passed-tests', hash) };
  } catch (error) {
    return exitWithUsage((error as Error).message);
  }
}

const isTestFile = (arg: string): boolean => arg.endsWith('.test.ts');

/** Leaves out the other test files. A command that is left with none is dropped, because it would run them all. */
function keepFiles(commands: readonly Command[], isKept: (file: string) => boolean): readonly Command[] {
  return commands.flatMap(([script, ...args]): Command[] => {
    const kept = args.filter((arg) => !isTestFile(arg) || isKept(arg));
    return args.some(isTestFile) && !kept.some(isTestFile) ? [] : [[script, ...kept]];
  });
}

function isNeededForRelease({ name, inputs, commands }: Part): boolean {
  if (inputs === undefined) return true;
  const { version, commit } = newestRelease;
  const hasChanged = listChanges(commit, [...inputs, ...commands.flat().filter(isTestFile)]).length > 0;
  if (!hasChanged) console.log(`${name} is left out, because its inputs have not changed since ${version}.`);
  return hasChanged;
}

function runCommand([script, ...args]: Command, hasLowPriority: boolean, passedList: string): Promise<boolean> {
  console.log(`\n=== npm run ${script} -- ${args.join(' ')}`);
  if (args.some(isTestFile)) args.push('--reporter=default', '--reporter=./tools/suites/long/pass-reporter.ts');
  const child = spawn('npm', ['run', '--silent', script, '--', ...args], {
    stdio: 'inherit',
    shell: process.platform === 'win32',
    // A run that passes midnight keeps its seeds.
    env: { ...process.env, SEED_DATE: seedDate, PASSED_TESTS: passedList },
  });
  if (hasLowPriority && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  child.once('error', (error) => console.error(`npm: ${error.message}`));
  return new Promise((resolve) => child.once('close', (code) => resolve(code === 0)));
}

function formatLine(name: string, passed: boolean, startMs: number): string {
  const seconds = Math.round((performance.now() - startMs) / 1_000);
  return `${name.padEnd(width)}  ${passed ? 'passed' : 'FAILED'}  ${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

async function runPart({ name, commands, load }: Part) {
  const startMs = performance.now();
  // It lists test files, and scripts that have none.
  const passedList = resolve(passedFolder, name);
  const earlier = existsSync(passedList) ? readFileSync(passedList, 'utf8').split('\n').slice(0, -1) : [];
  const isLeft = (entry: string): boolean => !earlier.includes(entry);
  let passed = true;
  for (const command of keepFiles(commands, isLeft).filter(([script]) => isLeft(script))) {
    if (!(await runCommand(command, load === 'computes', passedList))) passed = false;
    else if (!command.some(isTestFile)) appendFileSync(passedList, `${command[0]}\n`);
  }
  const line = formatLine(name, passed, startMs) + (earlier.length > 0 ? ', without what had passed before' : '');
  console.log(`\n=== ${line}`);
  return { name, passed, line };
}

/** Runs the chosen parts with this load, one after another. */
async function runInTurn(load: Part['load']) {
  const results = [];
  for (const part of chosen) if (part.load === load) results.push(await runPart(part));
  return results;
}

const { values, names, passedFolder } = readArguments();
if (values.help) {
  console.log(usage);
  process.exit(0);
}
const unknown = names.filter((name) => !parts.some((part) => part.name === name));
if (unknown.length > 0) exitWithUsage(`unknown part: ${unknown.join(', ')}`);
const candidates = parts.filter(({ name }) => names.length === 0 || names.includes(name));
if (values.json) {
  console.log(JSON.stringify(candidates.map(({ name, needs = [] }) => ({ name, needs }))));
  process.exit(0);
}
const chosen = names.length > 0 ? candidates : candidates.filter(isNeededForRelease);

mkdirSync(passedFolder, { recursive: true });
if (!values.continue) for (const { name } of chosen) writeFileSync(resolve(passedFolder, name), '');
const startMs = performance.now();
const together = await Promise.all([runInTurn('computes'), runInTurn('waits')]);
const results = [...together.flat(), ...(await runInTurn('alone'))];
const failed = results.flatMap(({ name, passed }) => (passed ? [] : [name]));
console.log(['', ...results.map(({ line }) => line), formatLine('total', failed.length === 0, startMs)].join('\n'));
if (failed.length > 0) {
  console.log(`\nTo repeat what failed, set SEED_DATE=${seedDate} and run: npm run test:long -- ${failed.join(' ')}`);
  process.exitCode = 1;
}
