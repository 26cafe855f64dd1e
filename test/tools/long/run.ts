/**
 * `npm run test:long -- [PART...]`: runs the named parts, or all. It continues after a failure and prints each part's
 * time.
 */
import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { hashCheckout, isAffected, listChanges } from './changes.ts';
import { seedDate } from './date.ts';
import { type Command, type Part, parts } from './parts.ts';

const width = Math.max(...parts.map(({ name }) => name.length));
const usage = [
  'usage: npm run test:long -- [PART...] [--since COMMIT] [--continue] [--json]',
  '  --since COMMIT  runs only the test files that have changed since then, or whose helpers have',
  '  --continue      leaves out what has already passed with exactly these sources',
  '  --json          only lists the parts, for the jobs of the nightly workflow',
  '',
  ...parts.map(({ name, description }) => `  ${name.padEnd(width)}  ${description}`),
].join('\n');

function exitWithUsage(problem: string): never {
  console.error(`${problem}\n${usage}`);
  process.exit(2);
}

function readArguments() {
  const flag = { type: 'boolean' } as const;
  const options = { since: { type: 'string' }, continue: flag, json: flag, help: flag } as const;
  try {
    const { values, positionals: names } = parseArgs({ options, allowPositionals: true });
    const changes = values.since === undefined ? undefined : listChanges(values.since);
    // Only `--continue` needs git.
    const hash = values.continue || existsSync('.git') ? hashCheckout() : 'unknown';
    return { values, names, changes, passedFolder: resolve('node_modules/.cache/passed-tests', hash) };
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

function keepChanged(part: Part): readonly Part[] {
  if (changes === undefined) return [part];
  const hasChanged = (path: string): boolean => isAffected(path, changes);
  if (part.sources !== undefined) return part.sources.some(hasChanged) ? [part] : [];
  const commands = keepFiles(part.commands, hasChanged);
  return commands.length > 0 ? [{ ...part, commands }] : [];
}

function runCommand([script, ...args]: Command, hasLowPriority: boolean, passedList: string): Promise<boolean> {
  console.log(`\n=== npm run ${script} -- ${args.join(' ')}`);
  if (args.some(isTestFile)) args.push('--reporter=default', '--reporter=./test/tools/long/pass-reporter.ts');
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

const { values, names, changes, passedFolder } = readArguments();
if (values.help) {
  console.log(usage);
  process.exit(0);
}
const unknown = names.filter((name) => !parts.some((part) => part.name === name));
if (unknown.length > 0) exitWithUsage(`unknown part: ${unknown.join(', ')}`);
const chosen = parts.filter(({ name }) => names.length === 0 || names.includes(name)).flatMap(keepChanged);
if (values.json) {
  console.log(JSON.stringify(chosen.map(({ name, needs = [] }) => ({ name, needs }))));
  process.exit(0);
}
if (chosen.length === 0) {
  console.log(`None of these tests has changed since ${values.since}.`);
  process.exit(0);
}

mkdirSync(passedFolder, { recursive: true });
if (!values.continue) for (const { name } of chosen) writeFileSync(resolve(passedFolder, name), '');
const startMs = performance.now();
const together = await Promise.all([runInTurn('computes'), runInTurn('waits')]);
const results = [...together.flat(), ...(await runInTurn('alone'))];
const failed = results.flatMap(({ name, passed }) => (passed ? [] : [name]));
console.log(['', ...results.map(({ line }) => line), formatLine('total', failed.length === 0, startMs)].join('\n'));
if (failed.length > 0) {
  const again = [...failed, ...(values.since === undefined ? [] : ['--since', values.since])].join(' ');
  console.log(`\nTo repeat what failed, set SEED_DATE=${seedDate} and run: npm run test:long -- ${again}`);
  process.exitCode = 1;
}
