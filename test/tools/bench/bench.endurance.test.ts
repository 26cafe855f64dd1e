/** `npm run bench` on real processes. The tests check the output, not the speed or the accuracy. */
import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listDescendants } from '../../../services/common/program/process-group.ts';
import { disciplineNames } from '../../../shared/algorithms/clocks/disciplines/index.ts';
import type { Figure } from '../../../tools/bench/checkout/figures.ts';
import type { Accuracy } from '../../../tools/bench/clock.ts';
import type { ComparedCase } from '../../../tools/bench/summary.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import { isAlive, spawnNode, toolPath, waitForExit } from '../../helpers/integration/lab/command-line.ts';

const runBench = (args: readonly string[]) => waitForExit(spawnNode([toolPath('bench'), ...args]));

test('failover is measured for each mode, settings and fault', { timeout: 180_000 }, async () => {
  const { code, out, err } = await runBench([
    'failover',
    '--trials',
    '1',
    '--rest',
    '0',
    '--with',
    'none',
    '--seed',
    '7',
    '--json',
  ]);
  expect([code, err]).toEqual([0, '']);
  const output = JSON.parse(out) as { readonly cases: readonly ComparedCase[] };
  expect(output).toMatchObject({ ok: true, members: 5, trials: 1, seed: 7, linkDelay: 'none', etcd: null });
  expect(
    output.cases.map(({ system, mode, settings, fault }) => [system, mode, settings, fault].join(' ')).sort(),
  ).toEqual(
    ['classic', 'safe'].flatMap((mode) =>
      ['default', 'fast'].flatMap((settings) =>
        ['kill', 'pause'].map((fault) => `lockstep ${mode} ${settings} ${fault}`),
      ),
    ),
  );
  for (const { trials, minMs, medianMs, maxMs, ofEtcd } of output.cases) {
    expect(trials).toHaveLength(1);
    const [{ ms, before, after } = { ms: 0, before: '', after: '' }] = trials;
    expect(ms).toBeGreaterThan(0);
    expect([minMs, medianMs, maxMs, ofEtcd]).toEqual([ms, ms, ms, null]);
    expect(before).toBe('master');
    expect(['kmc', 'mit', 'tapmi', 'sols']).toContain(after);
  }
});

test.each([
  ['cores --quick --runs 1', ['mutants', 'compare', 'simulate'], ['all cores', 'one core']],
  ['memory --seconds 6', ['run', 'run --history', 'replay', 'export --report'], ['6 s', '60 s']],
])('bench %s measures a checkout', { timeout: 300_000 }, async (line, commands, variants) => {
  const { code, out, err } = await runBench([...line.split(' '), '--checkout', '.', '--json']);
  expect([code, err]).toEqual([0, '']);
  const { figures } = JSON.parse(out) as { readonly figures: readonly Figure[] };
  const names = commands.flatMap((command) => variants.map((variant) => `${command}, ${variant}`));
  expect(figures.map(({ name }) => name).toSorted()).toEqual(names.toSorted());
  for (const { median } of figures) expect(median).toBeGreaterThan(0);
});

test.each([
  ['simulator --clusters 2', { clusterHoursPerCpuMinute: expect.any(Number), eventsPerSecond: expect.any(Number) }],
  [
    'clock-recovery --runs 1',
    { cases: expect.arrayContaining([{ clock: 'berkeley', name: 'leap master', longestSeconds: expect.any(Number) }]) },
  ],
])('bench %s measures simulated clusters', async (line, result) => {
  const { code, out, err } = await runBench([...line.split(' '), '--json']);
  expect([code, err]).toEqual([0, '']);
  expect(JSON.parse(out)).toMatchObject({ ok: true, ...result });
});

test.each([
  ['failover --with none', { cases: [] }],
  ['clock --with none', { links: [] }],
])(
  'an interrupted bench %s prints a partial result, and leaves no cluster',
  { timeout: 120_000 },
  async (args, result) => {
    const TMPDIR = mkdtempSync(join(tmpdir(), 'lockstep-interrupted-'));
    const child = spawnNode([toolPath('bench'), ...args.split(' '), '--json'], { TMPDIR });
    onTestFinished(() => {
      child.kill();
      rmSync(TMPDIR, { recursive: true, force: true, maxRetries: 5 });
    });
    const finished = waitForExit(child);
    const patiently = { timeout: 60_000 };
    await expect.poll(() => globSync('*/cluster-*/master.log', { cwd: TMPDIR }), patiently).not.toEqual([]);
    const descendants = listDescendants(child.pid ?? 0);
    child.kill('SIGINT');
    const { code, out, err } = await finished;
    expect([code, err]).toEqual([130, '']);
    expect(JSON.parse(out)).toMatchObject({ ok: false, partial: true, ...result });
    await expect
      .poll(() => [...descendants.filter(isAlive), ...globSync('*/cluster-*', { cwd: TMPDIR })], patiently)
      .toEqual([]);
  },
);

test.each(shareOfDay(disciplineNames))(
  'every error bound is correct with the %s discipline',
  { timeout: 300_000 },
  async (discipline) => {
    const flags = [
      '--link',
      'uniform:2ms:8ms',
      '--with',
      'none',
      '--runs',
      '1',
      '--settle',
      '5',
      '--seconds',
      '15',
      '--seed',
      '7',
    ];
    const { code, out, err } = await runBench(['clock', '--discipline', discipline, ...flags, '--json']);
    expect([code, err]).toEqual([0, '']);
    const { links } = JSON.parse(out) as { readonly links: readonly Accuracy[] };
    expect(links).toMatchObject([{ link: 'uniform:2000us:8000us', contained: 1, chronyUs: null, ofChrony: null }]);
    expect(links[0]?.meanUs).toBeGreaterThan(0);
  },
);
