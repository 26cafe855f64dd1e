/**
 * Plays random clusters for as long as is said: `node test/swarm/run.ts --budget 5m`, or one that failed: `--seed 17`. Whatever
 * else is given goes to vitest. `--budget 0s` plays only the fixed seeds, the same on every run.
 * Every test goes on for an equal share of the time, so that none starves another. With `--hours` the
 * clusters under a nemesis go on until they have lived so long together.
 */
import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';

const usage = 'usage: npm run test:swarm -- [--budget 5m | --seed 17] [--hours 300] [files, or other options of vitest]';
const millisecondsIn = { s: 1_000, m: 60_000, h: 3_600_000 } as const;

/** Takes an option and its value out of the arguments. */
function take(name: string, args: string[], pattern: RegExp): RegExpExecArray | undefined {
  const at = args.indexOf(name);
  if (at === -1) return undefined;
  const [, value = ''] = args.splice(at, 2);
  const found = pattern.exec(value);
  if (found !== null) return found;
  console.error(`${name} ${value}: not understood\n${usage}`);
  process.exit(2);
}

function vitest(args: readonly string[], env: Readonly<Record<string, string>>, stdout: 'inherit' | 'pipe' = 'inherit') {
  const all = { ...process.env, ...env };
  return spawnSync('vitest', args, { env: all, encoding: 'utf8', stdio: ['ignore', stdout, 'inherit'], shell: process.platform === 'win32' });
}

const args = process.argv.slice(2);
const [, seed] = take('--seed', args, /^(\d{1,10})$/) ?? [];
const [, count = '5', unit = 'm'] = take('--budget', args, /^(\d+)([smh])$/) ?? [];
const [, hours = '0'] = take('--hours', args, /^(\d{1,5})$/) ?? [];
const swarm = ['--project', 'swarm', ...(hours === '0' ? [] : ['--testTimeout=0']), ...args];

/** The files are run to count their tests: a table in the source is one test for each of its rows. */
function share(): string {
  if (Number(count) === 0) return '0';
  const { stdout, status } = vitest(
    ['list', ...swarm.filter((arg) => !/^--(?:reporter|outputFile)/.test(arg)), '--staticParse=false', '--json'],
    {},
    'pipe',
  );
  if (status !== 0) process.exit(1);
  const tests = (JSON.parse(stdout) as readonly unknown[]).length;
  const budget = Number(count) * millisecondsIn[unit as keyof typeof millisecondsIn];
  return `${Math.floor((budget * Math.min(2, availableParallelism())) / Math.max(1, tests))}`;
}

process.exit(vitest(['run', ...swarm], seed === undefined ? { SWARM_SHARE_MS: share(), SWARM_HOURS: hours } : { SWARM_SEED: seed }).status ?? 1);
