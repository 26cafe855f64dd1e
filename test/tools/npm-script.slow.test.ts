/** The help and the usage errors of `npm run bench` and `npm run mutants`, and the folder in which they run. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runLab } from '../../services/lab/program.ts';
import { registerBench } from '../../tools/bench/commands/bench.ts';
import { registerMutants } from '../../tools/mutants/command.ts';
import { asScript } from '../../tools/npm-script.ts';
import { spawnNode, toolPath, waitForExit } from '../helpers/integration/lab/command-line.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

const scripts = { bench: registerBench, mutants: registerMutants };

async function run(line: string) {
  const [name, ...args] = line.split(' ');
  const [out, err] = [[], []];
  const writers = { out: (text) => out.push(text), err: (text) => err.push(text) };
  const code = await runLab(args, writers, {}, asScript(name, scripts[name]));
  return { code, out: out.join(''), err: err.join('') };
}

it.each([
  ['bench failover --trials 0', 'Give a whole number from 1 to 100.'],
  ['bench failover --with zookeeper', 'Allowed choices are etcd, none.'],
  ['bench failover --rest long', 'Give a whole number from 0 to 120.'],
  ['bench page tabs', 'Allowed choices are tab, '],
  ['bench', 'Usage: npm run bench -- '],
  ['mutants --of nothing', 'there is no part nothing'],
])('%s is a usage error', async (line, message) =>
  expect(await run(line)).toMatchObject({ code: 2, err: expect.stringContaining(message) }),
);

it.each([
  ['bench --help', 'bench -- [options]'],
  ['bench failover --help', 'bench -- failover'],
  ['bench help clock', 'bench -- clock'],
  ['bench idle --help', 'bench -- idle'],
  ['mutants --help', 'mutants -- [options]\n'],
])('%s begins with examples, and names the npm script', async (line, usage) => {
  const { code, out } = await run(line);
  expect(code).toBe(0);
  expect(out).toMatch(/^\nExamples:\n(?: {2}npm run .*\n){3}/);
  expect(out).toContain(`Usage: npm run ${usage}`);
  expect(out).not.toContain('npx lockstep');
});

it('a path starts from the folder in which npm was started, but only if npm has started this script', async () => {
  const INIT_CWD = temporaryFolder();
  const args = [toolPath('bench'), 'cores', '--checkout', 'missing'];
  const errorIn = async (script) => (await waitForExit(spawnNode(args, { INIT_CWD, npm_lifecycle_event: script }))).err;
  expect(await errorIn('bench')).toContain(join(INIT_CWD, 'missing'));
  expect(await errorIn('test')).toContain(join(process.cwd(), 'missing'));
});
