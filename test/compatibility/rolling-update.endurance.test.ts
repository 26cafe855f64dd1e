/** A cluster that is updated node by node. */
import { fork } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { fetchHistory, fetchNewestSeq } from '../../services/lab/client/console-client.ts';
import { caveatsOf } from '../../shared/monitor/frames/caveats.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { wireVersions } from '../../shared/runtime/wire/wire.ts';
import { failuresBeyondLoad } from '../helpers/integration/history-checks.ts';
import { type TestCluster, up } from '../helpers/integration/lab/command-line.ts';
import { ignored, newerBuild, refusals, total } from '../helpers/mixed-builds.ts';
import { extractRelease } from '../helpers/released-source.ts';

/** Stops the node, and starts the other build with the same environment. */
async function update(cluster: TestCluster, name: string, build: string): Promise<void> {
  const { pid = 0 } = cluster.nodes.find((node) => node.name === name) ?? {};
  const environ = readFileSync(`/proc/${pid}/environ`, 'utf8').split('\0');
  const env = Object.fromEntries(
    environ
      .filter((line) => line.includes('='))
      .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  );
  await cluster.send('stop', name);
  const child = fork(join(build, 'services/node/main.ts'), [], {
    env,
    execArgv: [],
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const ended = new Promise((resolve) => child.once('exit', resolve));
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
  });
}

const inStep = ({ nodes }: StateView): boolean =>
  nodes.every(({ up, role, clock }) => up && (role === 'ledger' || clock.status === 'synchronized'));

const metricsOf = (cluster: TestCluster, names: readonly string[]): Promise<readonly string[]> =>
  Promise.all(
    cluster.nodes
      .filter(({ name }) => names.includes(name))
      .map(async ({ port }) => (await fetch(`http://127.0.0.1:${port}/metrics`)).text()),
  );

test.runIf(process.platform === 'linux')(
  'a cluster of two builds stays synchronised, refuses no frame, and reports its mixed versions',
  async () => {
    const build = newerBuild();
    symlinkSync(fileURLToPath(new URL('../../node_modules', import.meta.url)), join(build, 'node_modules'));
    // A starting process can keep a busy machine from running the others, and that must cause no suspicion.
    const cluster = await up(['--nodes', '4'], { HEARTBEAT_MS: '1000', PING_MS: '3000' });
    await cluster.until(inStep, 60_000);
    const [older, newer] = [
      ['kmc', 'tapmi', 'mobile', 'laptop', 'ledger'],
      ['mit', 'sols'],
    ];
    for (const name of newer) {
      await update(cluster, name, build);
      const isUpdated = ({ builds }: StateView): boolean => builds[1]?.nodes.includes(name) === true;
      await cluster.until((state) => isUpdated(state) && inStep(state) && state.leader === 'sols', 60_000);
    }

    // Runs long enough for the checkers to see rounds and critical sections of the mixed cluster.
    const before = await cluster.state();
    const rounds = ({ messages }: StateView): number => messages['berkeley.adjust']?.delivered ?? 0;
    const entries = ({ mutex }: StateView): number => mutex?.entries ?? 0;
    const after = await cluster.until(
      (state) => inStep(state) && rounds(state) > rounds(before) + 10 && entries(state) > entries(before) + 3,
      60_000,
    );

    expect(after.builds.map(({ wire, nodes }) => ({ wire, nodes }))).toEqual([
      { wire: wireVersions.most, nodes: older },
      { wire: wireVersions.most + 1, nodes: newer },
    ]);
    expect(caveatsOf(after)).toEqual([expect.stringContaining('mixed versions')]);
    expect(failuresBeyondLoad(after.verdicts)).toEqual([]);
    const allMetrics = await metricsOf(cluster, [...older, ...newer]);
    for (const series of refusals) expect(total(allMetrics, series), String(series)).toBe(0);
    expect(total(await metricsOf(cluster, older), ignored)).toBeGreaterThan(0);
    expect(total(await metricsOf(cluster, newer), ignored)).toBe(0);
  },
);

test.runIf(process.platform === 'linux').each([
  { older: ['kmc', 'mit'], recordsClocks: true },
  { older: ['kmc', 'master'], recordsClocks: false },
])('with $older of release 0.5.0, clocks that jump return to the group', async ({ older, recordsClocks }) => {
  const build = extractRelease('8d7ef3b7');
  const cluster = await up([], { HEARTBEAT_MS: '1000', PING_MS: '3000' });
  await cluster.until(inStep, 60_000);
  for (const name of older) {
    await update(cluster, name, build);
    const isOlder = ({ builds }: StateView) => builds.some(({ wire, nodes }) => wire === 2 && nodes.includes(name));
    await cluster.until((state) => isOlder(state) && inStep(state) && state.leader === 'master', 60_000);
  }
  const eventsOf = async (wanted: string, since = 0) =>
    (await fetchHistory(cluster, since)).filter(({ kind }) => kind === wanted);
  const patience = { timeout: 60_000, interval: 1_000 };
  const ofTapmi = ({ node }) => node === 3;
  await expect
    .poll(async () => (await eventsOf('berkeley.adjusted')).filter(ofTapmi).length, patience)
    .toBeGreaterThan(3);

  // tapmi refuses its adjustments, and says so in a field that release 0.5.0 does not know.
  const since = await fetchNewestSeq(cluster);
  await cluster.send('step', 'tapmi', '25min');
  await cluster.send('step', 'kmc', '200ms');
  await expect
    .poll(async () => (await eventsOf('berkeley.ignored', since)).filter(ofTapmi).length, patience)
    .toBeGreaterThan(2);
  await cluster.send('restart', 'tapmi');
  const after = await cluster.until((state) => inStep(state) && (state.spreadUs ?? Infinity) < 10_000, 60_000);

  expect(new Set((await eventsOf('berkeley.round-finished', since)).map((round) => 'counted' in round))).toEqual(
    new Set([recordsClocks]),
  );
  expect(failuresBeyondLoad(after.verdicts)).toEqual([]);
  for (const series of refusals) expect(total(await metricsOf(cluster, [...older, 'master']), series)).toBe(0);
});
