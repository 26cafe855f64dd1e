/** `lockstep bench` on real processes. The tests check the output, not the speed or the accuracy. */
import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listDescendants } from '../../../services/common/program/process-group.ts';
import { disciplineNames } from '../../../shared/algorithms/clocks/disciplines/index.ts';
import type { MeasurementResult } from '../../../tools/bench/against/figures.ts';
import type { Accuracy } from '../../../tools/bench/clock.ts';
import type { ComparedCase } from '../../../tools/bench/summary.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import { isAlive, runLockstep, spawnLockstep, waitForExit } from '../../helpers/integration/lab/command-line.ts';

test('failover is measured for each mode, settings and fault', { timeout: 180_000 }, async () => {
  const { code, out, err } = await runLockstep([
    'bench',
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

test('a checkout is compared with itself', { timeout: 300_000 }, async () => {
  const { code, out, err } = await runLockstep([
    'bench',
    'against',
    '.',
    '--quick',
    '--only',
    'simulator,cores',
    '--json',
  ]);
  expect([code, err]).toEqual([0, '']);
  const { measurements } = JSON.parse(out) as { readonly measurements: readonly MeasurementResult[] };
  const compared = { this: expect.any(Number), other: expect.any(Number), ratio: expect.any(Number) };
  expect(measurements).toMatchObject([
    { name: 'simulator', status: 'measured', figures: [compared, compared] },
    { name: 'cores', status: 'measured', notes: Array(3).fill(expect.stringContaining('same bytes')) },
  ]);
});

test.each([
  ['failover --with none', { cases: [] }],
  ['clock --with none', { links: [] }],
  ['against . --only failover', { measurements: [{ name: 'failover', status: 'incomplete' }] }],
])(
  'an interrupted bench %s prints a partial result, and leaves no cluster',
  { timeout: 120_000 },
  async (args, result) => {
    const TMPDIR = mkdtempSync(join(tmpdir(), 'lockstep-interrupted-'));
    const child = spawnLockstep(['bench', ...args.split(' '), '--json'], { TMPDIR });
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
    const { code, out, err } = await runLockstep(['bench', 'clock', '--discipline', discipline, ...flags, '--json']);
    expect([code, err]).toEqual([0, '']);
    const { links } = JSON.parse(out) as { readonly links: readonly Accuracy[] };
    expect(links).toMatchObject([{ link: 'uniform:2000us:8000us', contained: 1, chronyUs: null, ofChrony: null }]);
    expect(links[0]?.meanUs).toBeGreaterThan(0);
  },
);
