/** A cluster of containers that is updated service by service, to an image of a newer build. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { caveatsOf } from '../../shared/monitor/frames/caveats.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { wireVersions } from '../../shared/runtime/wire/wire.ts';
import { eventually, inStep, type Running, report, since, start, waitUntilHealthy } from '../helpers/e2e/cluster.ts';
import { failuresBeyondLoad } from '../helpers/integration/history-checks.ts';
import { ignored, newerBuild, refusals, total } from '../helpers/mixed-builds.ts';

const SECOND = 1_000;
const OLDER = ['kmc', 'tapmi', 'mobile', 'laptop', 'ledger'];
const NEWER = ['mit', 'sols'];
/** The default cluster without its master, so that one of the newer build leads. */
const CLUSTER =
  '1=kmc@kmc:4100,2=mit@mit:4100,3=tapmi@tapmi:4100,4=sols@sols:4100,101=mobile:device@mobile:4100,102=laptop:device@laptop:4100,103=ledger:ledger@ledger:4100';

let running: Running;

beforeAll(async () => {
  running = await start({ CLUSTER, HEARTBEAT_MS: '1000', PING_MS: '3000' }, 'console', ...OLDER, ...NEWER);
}, 600 * SECOND);
afterAll(async () => {
  await running?.end();
});

test('nodes of two images work in one cluster: no frame is refused, and the verdicts hold', async () => {
  const { here, observed } = running;
  await eventually('all in step', 60 * SECOND, observed.latest, (state) => inStep(state));
  const newer = { LOCKSTEP_VERSION: `${here.image.split(':')[1]}-newer` };
  const build = newerBuild(
    'LICENSE',
    'package-lock.json',
    'tsconfig.json',
    'docs',
    'grafana',
    'Dockerfile',
    '.dockerignore',
    'docker-compose.yml',
  );
  const built = performance.now();
  await here.composeWith(newer, '--project-directory', build, 'build', '--quiet');
  report(`newer image built in ${since(built)}`);
  try {
    for (const name of NEWER) {
      await here.composeWith(newer, 'up', '--detach', '--no-deps', name);
      await waitUntilHealthy(here);
      await eventually(
        `${name} is updated`,
        60 * SECOND,
        observed.latest,
        (state) => state.builds[1]?.nodes.includes(name) === true && inStep(state) && state.leader === 'sols',
      );
    }
    const rounds = ({ messages }: StateView): number => messages['berkeley.adjust']?.delivered ?? 0;
    const entries = ({ mutex }: StateView): number => mutex?.entries ?? 0;
    const before = observed.latest();
    const after = await eventually(
      'rounds and critical sections of the mixed cluster',
      60 * SECOND,
      observed.latest,
      (state) => inStep(state) && rounds(state) > rounds(before) + 10 && entries(state) > entries(before) + 3,
    );

    expect(after.builds.map(({ wire, nodes }) => ({ wire, nodes: nodes.toSorted() }))).toEqual([
      { wire: wireVersions.most, nodes: OLDER.toSorted() },
      { wire: wireVersions.most + 1, nodes: NEWER.toSorted() },
    ]);
    expect(caveatsOf(after)).toEqual([expect.stringContaining('mixed versions')]);
    expect(failuresBeyondLoad(after.verdicts)).toEqual([]);
    const metricsOf = (names: readonly string[]): Promise<readonly string[]> =>
      Promise.all(
        names.map((name) =>
          here.compose(
            'exec',
            '-T',
            name,
            'node',
            '-e',
            'fetch("http://127.0.0.1:4100/metrics").then(async (r) => console.log(await r.text()))',
          ),
        ),
      );
    const allMetrics = await metricsOf([...OLDER, ...NEWER]);
    for (const series of refusals) expect(total(allMetrics, series), String(series)).toBe(0);
    expect(total(await metricsOf(OLDER), ignored)).toBeGreaterThan(0);
    expect(total(await metricsOf(NEWER), ignored)).toBe(0);
  } finally {
    await here.composeWith(newer, 'rm', '--stop', '--force', ...NEWER);
    await here.docker('image', 'rm', `lockstep/node:${newer.LOCKSTEP_VERSION}`);
  }
});
