/**
 * Real processes start with three members on the state that five members of release 0.1.0 left after several lock
 * switches.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { fetchHistory, fetchState } from '../../../services/lab/client/console-client.ts';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { stateDirIn } from '../../../services/launcher/environment.ts';
import { launch } from '../../../services/launcher/launcher.ts';
import { copyReleasedFolder } from '../../helpers/released-files.ts';
import { until } from '../../helpers/until.ts';

it('the ledger accepts writes again after a restart with fewer members, and the console reports no bug', async () => {
  const volumes = mkdtempSync(join(tmpdir(), 'lockstep-volumes-'));
  onTestFinished(() => rmSync(volumes, { recursive: true, force: true }));
  copyReleasedFolder('86be207/volumes-after-switch', volumes);
  const stored = (name: string) => JSON.parse(readFileSync(join(stateDirIn(volumes, name), 'node.json'), 'utf8'));
  const before = stored('ledger').register;
  expect(before).toMatchObject({ value: 154, generation: 4, highest: { term: { number: 10, node: 5 } } });

  const nodes = clusterOf(3)
    .filter(({ role }) => role !== 'device')
    .map((node) => ({ ...node, env: { STATE_DIR: stateDirIn(volumes, node.name) } }));
  const env = { MODE: 'classic', MUTEX: 'central-lease', MUTEX_THINK_MS: '300', LOG_LEVEL: 'warn' };
  const launcher = await launch({ nodes, ports: { base: 0, console: 0 }, env });
  onTestFinished(() => launcher.stop());
  const endpoint = { consoleUrl: launcher.consoleUrl, token: launcher.workspace.token };

  const state = await until(
    'ten more writes are accepted',
    async () => {
      const latest = await fetchState(endpoint);
      return (latest.ledger?.value ?? 0) >= before.value + 10 && latest;
    },
    45_000,
  );
  expect(state.verdicts.map(({ rule }) => rule)).toEqual(expect.arrayContaining(['mutex.fencing', 'ledger.value']));
  expect(state.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);

  const history = await fetchHistory(endpoint);
  const first = (kind: string) => history.find((event) => event.kind === kind);
  expect(first('ledger.recovered')).toMatchObject({ stored: true, ...before });
  expect(first('ledger.refused')).toMatchObject({ highest: before.highest });
  expect(first('mutex.fenced')).toMatchObject({ highest: before.highest });
  expect(first('ledger.accepted')).toMatchObject({ part: 'open', value: before.value, stale: false });
  expect(stored('ledger').register.generation).toBeGreaterThan(before.generation);
  for (const name of ['kmc', 'mit', 'tapmi']) expect(stored(name).term.number).toBeGreaterThan(10);
});
