/** `kill holder` on real processes. The members enter only when they are asked to, and leave after a millisecond. */
import { expect } from 'vitest';
import { fetchHistory } from '../../../services/lab/client/console-client.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { withSharedCluster } from '../../helpers/integration/lab/command-line.ts';

const test = withSharedCluster(['--nodes', '3'], { MUTEX_THINK_MS: 'off', MUTEX_HOLD_MS: '1:1' });
/** `ALL_LOCKS=1` tries all nine. The command does not depend on the lock. */
const locks = process.env.ALL_LOCKS ? lockNames : ['central'];
const isWhole = ({ nodes, leader }) => nodes.every(({ up }) => up) && leader === 'tapmi';

test.for(locks)('kills a follower inside %s', async (mutex, { cluster }) => {
  if ((await cluster.until(isWhole)).mutex.algorithm !== mutex) await cluster.send('switch', `mutex=${mutex}`);
  await cluster.until((state) => state.mutex.algorithm === mutex);
  const { out, err } = await cluster.lockstep('kill', 'holder', '--json');
  expect(JSON.parse(out), err).toMatchObject({ ok: true, verb: 'kill', node: 'kmc' });
  await cluster.until(({ nodes }) => nodes[0].state === 'down');
  const own = (await fetchHistory(cluster)).filter(({ node }) => node === 1);
  expect(own.findLast(({ kind }) => /^mutex\.(?:requested|entered|exited)$/.test(kind)).kind).toBe('mutex.entered');
  expect(own.findLast(({ kind }) => kind === 'command.result')).toMatchObject({ verb: 'kill', args: ['kmc'] });
  await cluster.send('restart', 'kmc');
});

test('says why nobody can enter, and lets the members that it has asked leave again', async ({ cluster }) => {
  await cluster.until(isWhole);
  await cluster.send('switch', 'mutex=ricart-agrawala');
  await cluster.until(({ mutex }) => mutex.algorithm === 'ricart-agrawala');
  await cluster.send('kill', 'kmc');
  const { code, err } = await cluster.lockstep('kill', 'holder');
  expect(code).toBe(1);
  expect(err.replaceAll(/\s+/g, ' ')).toContain(
    'nobody can enter. mit and tapmi are waiting for REPLY from kmc, which is down',
  );
  await cluster.send('restart', 'kmc');
  const { verdicts } = await cluster.until(({ nodes }) =>
    nodes.slice(0, 3).every(({ mutex }) => mutex?.state === 'idle'),
  );
  expect(verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  const exits = (await fetchHistory(cluster)).filter(({ kind }) => kind === 'mutex.exited').slice(-2);
  expect(exits.map(({ node }) => node).sort()).toEqual([2, 3]);
});
