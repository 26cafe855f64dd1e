/**
 * A node has moved to another address, as a replaced pod does, and the name server still gives out the old one. All
 * traffic stays on loopback.
 */
import dns from 'node:dns';
import { once } from 'node:events';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { consoleId, parseCluster } from '../../../services/common/cluster.ts';
import { requestAddresses } from '../../../services/common/net/addresses.ts';
import { createNodeDialler } from '../../../services/console/node-dialler.ts';
import { identityOf } from '../../helpers/integration/node/clients.ts';
import { createLocalCluster, type LocalCluster } from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

let cluster: LocalCluster;
/** CLUSTER with the hosts n1, n2 and n3. */
let CLUSTER: string;
/** The names whose lookups never lead to the node. */
let stale: readonly string[];

beforeEach(async () => {
  cluster = await createLocalCluster('1', '2', '3');
  CLUSTER = cluster.cluster.replaceAll(/(n\d):member@127\.0\.0\.1/g, '$1:member@$1');
  const lookup = dns.lookup;
  vi.spyOn(dns, 'lookup').mockImplementation(((name, options, answer) => {
    if (!/^n\d$/.test(name)) lookup(name, options, answer);
    else if (!stale.includes(name)) process.nextTick(answer, null, [{ address: '127.0.0.1', family: 4 }]);
  }) as never);
});
afterEach(async () => {
  vi.restoreAllMocks();
  await cluster.close();
});

async function startInOrder(...ids: readonly number[]): Promise<void> {
  for (const [i, id] of ids.entries()) {
    await cluster.start(id, { CLUSTER });
    await until(
      `node ${id} is connected to the earlier ones`,
      async () => (await cluster.state(id)).peers.filter(({ up }) => up).length === i,
    );
  }
}
const peers = () => {
  const parsed = parseCluster(CLUSTER);
  return parsed.ok ? parsed.cluster : [];
};

describe('the mesh is complete', () => {
  it.each([
    ['the highest node starts last, and its name is out of date', ['n3'], [1, 2, 3]],
    ['the lowest node starts last, and the name of a higher one is out of date', ['n3'], [2, 3, 1]],
    ['the highest node starts last, and knows the name of only one peer', ['n2', 'n3'], [1, 2, 3]],
  ])('if %s', async (_, names, order) => {
    stale = names;
    await startInOrder(...order);
    for (const id of order)
      expect(await cluster.metric(id, 'lockstep_peer_auth_failures_total{reason="peer"}')).toBe(0);
    await until('all follow node 3', async () =>
      (await Promise.all(order.map((id) => cluster.state(id)))).every(({ leader }) => leader === 'n3'),
    );
  });
});

it('the console reaches a node whose name is out of date', async () => {
  stale = ['n2'];
  await startInOrder(1, 2);
  const nodes = peers().slice(0, 2);
  const dialler = createNodeDialler(nodes, identityOf(cluster, consoleId), 500);
  onTestFinished(() => dialler.close());
  const [first, second] = nodes.map((node) => dialler.dial(node, {}).on('error', () => undefined));
  await new Promise((resolve) => second.once('close', resolve));
  const again = dialler.dial(nodes[1], {});
  await once(again, 'open');
  for (const socket of [first, again]) socket.terminate();
});

it('a node gives addresses only to a caller that has the key', async () => {
  stale = [];
  await startInOrder(1, 2);
  const ask = (change) =>
    requestAddresses(
      { identity: identityOf(cluster, 3, change), role: 'peer', pingMs: 500, signal: new AbortController().signal },
      peers()[0],
    );
  expect(await ask({})).toEqual(new Map([[2, '127.0.0.1']]));
  expect(await ask({ key: Buffer.alloc(32, 7) })).toBeUndefined();
});
