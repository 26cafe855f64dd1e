/** A scenario that `lockstep search` writes violates the same invariant when it is run. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { runLab } from '../../../../../services/lab/program.ts';
import { prepareExperiment } from '../../../../../services/web/data/simulation/experiment/experiment.ts';
import { search } from '../../../../../services/web/data/simulation/experiment/search.ts';
import { SimulatedCluster } from '../../../../../services/web/data/simulation/worker/cluster.ts';
import { isFailure } from '../../../../../shared/checkers/verdict.ts';
import { choices } from '../../../../../shared/runtime/wire/wire.ts';
import { checkRun } from '../../../../../shared/scenarios/scenario.ts';
import { canModelCheck } from '../../../../../shared/simulation/model-check/locks.ts';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

async function lockstep(...argv: readonly string[]) {
  const log = vi.spyOn(console, 'log').mockReturnValue().mockClear();
  const error = vi.spyOn(console, 'error').mockReturnValue().mockClear();
  const code = (await runLab(argv, { out: () => undefined, err: (text) => error(text) }, {})) ?? process.exitCode;
  return { code, output: log.mock.calls.flat().join('\n'), errors: error.mock.calls.flat().join('\n') };
}

async function searchInto(options: string) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'found.yaml');
  return { file, ...(await lockstep('search', ...options.split(' '), '--scenario', file)) };
}

async function expectReproduced({ file, code, output }: Awaited<ReturnType<typeof searchInto>>) {
  expect(code).toBe(1);
  const [rule = ''] = output.split(' ');
  const scenario = parse(readFileSync(file, 'utf8'));
  expect(scenario.election.begins).toBe('manual');
  const { verdicts } = scenario.expect;
  expect(verdicts).toMatchObject({ [rule]: 'expected-violation' });
  expect(Object.values(verdicts).filter((verdict) => isFailure({ verdict }))).toEqual([]);
  expect(await lockstep('run', file)).toMatchObject({
    code: 0,
    output: expect.stringContaining(`met  the verdict on ${rule} is expected-violation`),
  });
}

it.each([
  'bully --timers 1',
  'bully --timers 2 --nodes 4',
  'bully --crashes 2 --nodes 4',
  'bully --losses 1',
  'timed --timers 1',
  'timed --losses 1',
  'lamport --nodes 2 --reorder',
  'lamport --nodes 2 --losses 1',
  'central --nodes 2 --entries 2 --reorder',
  'maekawa --nodes 2 --entries 2 --reorder',
  'maekawa --no-yields',
  'maekawa --no-yields --quorums 1,2/2,3/3,1',
])('search %s writes a scenario that reproduces the violation', async (options) =>
  expectReproduced(await searchInto(options)),
);

it.each([
  ['central-lease --timers 1', /timers .* cannot expire in this order/],
  ['central --crashes 1', /Whole nodes.* did not violate mutex.exclusion/],
  ['register --unfenced', /this search has no lock/],
  ['ricart-agrawala --nodes 2', /no violation was found/],
  ['ricart-agrawala --states 10', /the search did not finish/],
])('search %s writes nothing, and says why', async (options, reason) => {
  const { file, errors } = await searchInto(options);
  expect(existsSync(file)).toBe(false);
  expect(errors).toMatch(reason);
});

it('stops before the memory runs out, says how far it came, and does not pass', async () => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(2 ** 20);
  const search = ['search', 'ricart-agrawala', '--nodes', '5'];
  expect(await lockstep(...search)).toEqual({
    code: 1,
    output: expect.stringMatching(
      /^Partial result: out of memory after \d+ states.* may exist, with \d+ steps? or more/,
    ),
    errors: expect.stringMatching(/Too little memory/),
  });
  const { code, output, errors } = await lockstep(...search, '--json');
  expect([code, errors]).toEqual([1, expect.stringMatching(/Too little memory/)]);
  expect(JSON.parse(output)).toMatchObject({ complete: false, violation: null, partial: true });
});

const subjects = [
  ...[...choices.election, 'bully --mode safe'].flatMap((name) =>
    ['--timers 1', '--losses 1', '--crashes 1'].map((fault) => `${name} ${fault}`),
  ),
  ...choices.mutex
    .filter(canModelCheck)
    .flatMap((name) =>
      ['--timers 1', '--losses 1', '--crashes 1', '--reorder', '--entries 2'].map(
        (fault) => `${name} --nodes 2 ${fault}`,
      ),
    ),
];

it.each(subjects)('search %s never writes a scenario that does not reproduce the violation', async (options) => {
  const found = await searchInto(`${options} --states 1000`);
  if (existsSync(found.file)) await expectReproduced(found);
  else expect(found.errors).toMatch(/was not written/);
});

it.each(['bully', 'timed', 'maekawa'] as const)(
  'the run that the web UI offers for %s reproduces the violation',
  (name) => {
    const { violation, run } = search({ name, mode: 'classic', nodes: 3, timers: 1, yields: false });
    const found = prepareExperiment(run ?? expect.fail('the search returned no run'), []);
    const cluster = new SimulatedCluster(found.ok ? found : expect.fail(found.errors.join()));
    while (!cluster.isOver) cluster.tick();
    expect(checkRun(cluster.run).verdicts.find(({ rule }) => rule === violation?.rule)?.verdict).toBe(
      'expected-violation',
    );
  },
);
