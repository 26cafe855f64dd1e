/** `npm run test:long -- [PART...]`: runs the named parts, or all, one after another. It continues after a failure and prints each part's time. */
import { spawnSync } from 'node:child_process';
import { type Command, type Part, parts } from './parts.ts';

const width = Math.max(...parts.map(({ name }) => name.length));
const usage = ['usage: npm run test:long -- [PART...]', ...parts.map(({ name, description }) => `  ${name.padEnd(width)}  ${description}`)].join(
  '\n',
);

function runCommand([script, ...args]: Command): boolean {
  console.log(`\n=== npm run ${script} -- ${args.join(' ')}`);
  const { status, error } = spawnSync('npm', ['run', '--silent', script, '--', ...args], { stdio: 'inherit', shell: process.platform === 'win32' });
  if (error !== undefined) console.error(`npm: ${error.message}`);
  return status === 0;
}

function formatLine(name: string, passed: boolean, startMs: number): string {
  const seconds = Math.round((performance.now() - startMs) / 1_000);
  return `${name.padEnd(width)}  ${passed ? 'passed' : 'FAILED'}  ${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

function runPart({ name, commands }: Part) {
  const startMs = performance.now();
  const passed = commands.map(runCommand).every(Boolean);
  const line = formatLine(name, passed, startMs);
  console.log(`\n=== ${line}`);
  return { passed, line };
}

const names = process.argv.slice(2);
if (names.includes('--help')) {
  console.log(usage);
  process.exit(0);
}
const unknown = names.filter((name) => !parts.some((part) => part.name === name));
if (unknown.length > 0) {
  console.error(`unknown part: ${unknown.join(', ')}\n${usage}`);
  process.exit(2);
}

const startMs = performance.now();
const results = parts.filter(({ name }) => names.length === 0 || names.includes(name)).map(runPart);
const allPassed = results.every(({ passed }) => passed);
console.log(['', ...results.map(({ line }) => line), formatLine('total', allPassed, startMs)].join('\n'));
process.exitCode = allPassed ? 0 : 1;
