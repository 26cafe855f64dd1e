/**
 * Failure detection when a peer is dialled by name, as in containers, and the name server fails. All traffic stays on
 * loopback.
 */
import dns from 'node:dns';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { trueNow } from '../../../services/common/clock.ts';
import { watch } from '../../helpers/integration/node/clients.ts';
import { createLocalCluster, type LocalCluster } from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

let cluster: LocalCluster;
afterEach(async () => {
  vi.restoreAllMocks();
  await cluster.close();
});

const nameServers = {
  works: (answer) => answer(null, [{ address: '127.0.0.1', family: 4 }]),
  fails: (answer) => answer(Object.assign(new Error('getaddrinfo EAI_AGAIN'), { code: 'EAI_AGAIN' })),
  'denies the name': (answer) => answer(Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND' })),
  'never answers': () => undefined,
};
const behaviours = Object.keys(nameServers);

/** Node 2 leads from the start. With heartbeats this rare, only the redial can make node 1 suspect it during a test. */
const env = { HEARTBEAT_MS: '10000', ELECTION_BEGINS: 'manual', SETTLE_MS: '0' };

/** Starts node 1, which dials node 2 by the name `n2`, and waits until they are connected. */
async function startFollower() {
  let behaviour = 'works';
  const lookup = dns.lookup;
  vi.spyOn(dns, 'lookup').mockImplementation(((name, options, answer) =>
    name === 'n2' ? process.nextTick(nameServers[behaviour], answer) : lookup(name, options, answer)) as never);
  await cluster.start(1, { ...env, CLUSTER: cluster.cluster.replace('n2:member@127.0.0.1', 'n2:member@n2') });
  await until('the nodes are connected', async () => (await cluster.state(1)).peers[0]?.up);
  const { events } = await watch(cluster, 1);
  const from = trueNow();
  return {
    setNameServer: (next) => {
      behaviour = next;
    },
    suspicions: () => events.filter((event) => event.kind === 'heartbeat.suspected' && event.trueUs > from),
    /** Waits until node 1 has reported everything that it did up to this call. */
    async flush() {
      const now = trueNow();
      await until('a later event arrives', () => events.some((event) => event.trueUs > now));
    },
  };
}

const reconnects = () => cluster.metric(1, 'lockstep_peer_reconnects_total');

async function startLeader() {
  const { server } = await cluster.start(2, env);
  const sockets: { destroy(): void }[] = [];
  server.on('upgrade', (request, socket) => request.url === '/peer' && sockets.push(socket));
  return { server, closeConnections: () => sockets.splice(0).map((socket) => socket.destroy()) };
}

describe('a live leader whose connection closes', () => {
  it.each(behaviours)('stays the leader if the name server %s', async (behaviour) => {
    cluster = await createLocalCluster('1', '2');
    const leader = await startLeader();
    const follower = await startFollower();
    follower.setNameServer(behaviour);
    for (const count of [1, 2]) {
      leader.closeConnections();
      await until('node 1 has reconnected', async () => (await reconnects()) === count);
    }
    await follower.flush();
    expect(follower.suspicions()).toEqual([]);
    expect((await cluster.state(1)).leader).toBe('n2');
  });

  it('stays the leader if its last address resets and the name server fails for a while', async () => {
    cluster = await createLocalCluster('1', '2');
    const leader = await startLeader();
    const follower = await startFollower();
    const lookups = () => vi.mocked(dns.lookup).mock.calls.filter(([name]) => name === 'n2').length;
    const before = lookups();
    const reset = (socket) => socket.resetAndDestroy();
    leader.server.on('connection', reset);
    follower.setNameServer('fails');
    leader.closeConnections();
    await until('two lookups have failed', () => lookups() >= before + 2);
    leader.server.off('connection', reset);
    follower.setNameServer('works');
    await until('node 1 has reconnected', async () => (await reconnects()) === 1);
    await follower.flush();
    expect(follower.suspicions()).toEqual([]);
  });
});

it.each(behaviours)(
  'a killed leader is suspected without waiting for heartbeats if the name server %s',
  async (behaviour) => {
    cluster = await createLocalCluster('1', '2');
    const leader = cluster.fork(cluster.env(2, env));
    await leader.ready;
    const follower = await startFollower();
    follower.setNameServer(behaviour);
    leader.process.kill('SIGKILL');
    expect(await until('node 2 is suspected', () => follower.suspicions()[0])).toMatchObject({
      peer: 2,
      why: 'unreachable',
    });
  },
);
