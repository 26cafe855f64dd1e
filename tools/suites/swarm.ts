/**
 * Runs the fixed seeds of every swarm. Unless the budget is `0s`, the tests have their large sizes, and run further seeds
 * for that time (`--budget 5m`), of which every test gets an equal share. `--seed 17` repeats one seed. Other arguments go
 * to vitest. With `--files`, that many random scenario files run from `--seed` on, and are counted.
 */
import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';

const usage =
  'usage: npm run test:swarm -- [--budget 5m | --seed 17] [test files, or other options of vitest]\n' +
  '       npm run test:swarm -- --files 5000 [--seed 1]';
const millisecondsIn = { s: 1_000, m: 60_000, h: 3_600_000 } as const;

/** Removes an option and its value from the arguments. */
function takeOption(name: string, args: string[], pattern: RegExp): RegExpExecArray | undefined {
  const at = args.indexOf(name);
  if (at === -1) return undefined;
  const [, value = ''] = args.splice(at, 2);
  const found = pattern.exec(value);
  if (found !== null) return found;
  console.error(`${name} ${value}: invalid value\n${usage}`);
  process.exit(2);
}

function runVitest(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  stdout: 'inherit' | 'pipe' = 'inherit',
) {
  return spawnSync('vitest', args, {
    env: { ...process.env, ...env },
    encoding: 'utf8',
    stdio: ['ignore', stdout, 'inherit'],
    shell: process.platform === 'win32',
  });
}

const args = process.argv.slice(2);
const [, seed] = takeOption('--seed', args, /^(\d{1,10})$/) ?? [];
const [, count = '5', unit = 'm'] = takeOption('--budget', args, /^(\d+)([smh])$/) ?? [];
const [, files] = takeOption('--files', args, /^([1-9]\d{0,6})$/) ?? [];
if (files !== undefined) {
  const { surveyFiles } = await import('../../test/helpers/swarm/scenario-survey.ts');
  process.exit((await surveyFiles(Number(seed ?? 1), Number(files))) ? 0 : 1);
}
const swarm = ['--project', 'swarm', ...args];

/**
 * Returns the time per test in milliseconds. It loads the files to count their tests, because each row of a table is a
 * test.
 */
function timePerTest(): string {
  if (Number(count) === 0) return '0';
  const { stdout, status } = runVitest(
    ['list', ...swarm.filter((arg) => !/^--(?:reporter|outputFile)/.test(arg)), '--staticParse=false', '--json'],
    {},
    'pipe',
  );
  if (status !== 0) process.exit(1);
  const tests = (JSON.parse(stdout) as readonly unknown[]).length;
  const budget = Number(count) * millisecondsIn[unit as keyof typeof millisecondsIn];
  return `${Math.floor((budget * Math.min(2, availableParallelism())) / Math.max(1, tests))}`;
}

process.exit(
  runVitest(['run', ...swarm], seed === undefined ? { SWARM_SHARE_MS: timePerTest() } : { SWARM_SEED: seed }).status ??
    1,
);
