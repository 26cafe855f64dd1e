/**
 * `npm run test:long -- [PART...]`: runs the named parts, or all. It continues after a failure and prints each part's
 * time. With `--json`, it only lists these parts, for the jobs of the nightly workflow.
 */
import { spawn } from 'node:child_process';
import { constants, setPriority } from 'node:os';
import { seedDate } from './date.ts';
import { type Command, type Part, parts } from './parts.ts';

const width = Math.max(...parts.map(({ name }) => name.length));
const usage = [
  'usage: npm run test:long -- [PART...] [--json]',
  ...parts.map(({ name, description }) => `  ${name.padEnd(width)}  ${description}`),
].join('\n');

function runCommand([script, ...args]: Command, hasLowPriority: boolean): Promise<boolean> {
  console.log(`\n=== npm run ${script} -- ${args.join(' ')}`);
  const child = spawn('npm', ['run', '--silent', script, '--', ...args], {
    stdio: 'inherit',
    shell: process.platform === 'win32',
    // A run that passes midnight keeps its seeds.
    env: { ...process.env, SEED_DATE: seedDate },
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
  let passed = true;
  for (const command of commands) if (!(await runCommand(command, load === 'computes'))) passed = false;
  const line = formatLine(name, passed, startMs);
  console.log(`\n=== ${line}`);
  return { name, passed, line };
}

/** Runs the chosen parts with this load, one after another. */
async function runInTurn(load: Part['load']) {
  const results = [];
  for (const part of chosen) if (part.load === load) results.push(await runPart(part));
  return results;
}

const args = process.argv.slice(2);
if (args.includes('--help')) {
  console.log(usage);
  process.exit(0);
}
const names = args.filter((arg) => arg !== '--json');
const unknown = names.filter((name) => !parts.some((part) => part.name === name));
if (unknown.length > 0) {
  console.error(`unknown part: ${unknown.join(', ')}\n${usage}`);
  process.exit(2);
}
const chosen = parts.filter(({ name }) => names.length === 0 || names.includes(name));
if (args.includes('--json')) {
  console.log(JSON.stringify(chosen.map(({ name, needs = [] }) => ({ name, needs }))));
  process.exit(0);
}

const startMs = performance.now();
const together = await Promise.all([runInTurn('computes'), runInTurn('waits')]);
const results = [...together.flat(), ...(await runInTurn('alone'))];
const failed = results.flatMap(({ name, passed }) => (passed ? [] : [name]));
console.log(['', ...results.map(({ line }) => line), formatLine('total', failed.length === 0, startMs)].join('\n'));
if (failed.length > 0) {
  console.log(`\nTo repeat what failed, set SEED_DATE=${seedDate} and run: npm run test:long -- ${failed.join(' ')}`);
  process.exitCode = 1;
}
