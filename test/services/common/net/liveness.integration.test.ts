/**
 * Each kind of long-lived connection, over a network that fails silently. Both ends notice the failure and close the
 * connection, and they reconnect after the repair.
 */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { wallNow } from '../../../../services/common/clock.ts';
import { parseCluster } from '../../../../services/common/cluster.ts';
import { type Collector, startCollector } from '../../../../services/console/collector.ts';
import { watchState } from '../../../../services/lab/terminal/watch.ts';
import { connectLive, type Socket } from '../../../../services/web/data/connection/live.ts';
import { Store } from '../../../../services/web/data/state/store.ts';
import { ppm } from '../../../../shared/core/time.ts';
import { Monitor } from '../../../../shared/monitor/monitor.ts';
import { startTestConsole } from '../../../helpers/integration/console/test-console.ts';
import { createLocalCluster, key, type LocalCluster } from '../../../helpers/integration/node/local-cluster.ts';
import { startTcpProxy, type TcpProxy } from '../../../helpers/integration/tcp-proxy.ts';
import { startNodes } from '../../../helpers/unit/fake-nodes.ts';
import { until } from '../../../helpers/until.ts';

const PING_MS = '40';
const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});
const closeAfterTest = <T extends { close(): unknown }>(resource: T): T => {
  cleanUps.push(() => resource.close());
  return resource;
};

/** Fails the proxy until both ends have closed their sockets, repairs it, and waits until `isUp` is true again. */
async function expectRecovery(proxy: TcpProxy, isUp: () => unknown | Promise<unknown>): Promise<void> {
  await until('connected', async () => (await isUp()) === true);
  proxy.fail();
  await until('one end has noticed', async () => (await isUp()) === false);
  await until('both ends have closed the dead connection', () => proxy.leftOpen() === 0);
  proxy.repair();
  await until('connected again', async () => (await isUp()) === true);
}

async function createCluster(...nodes: string[]): Promise<LocalCluster> {
  return closeAfterTest(await createLocalCluster(...nodes));
}

describe('after a silent network failure', () => {
  it('two peers reconnect', async () => {
    const cluster = await createCluster('1', '2');
    const proxy = closeAfterTest(await startTcpProxy(cluster.port(2)));
    await cluster.start(2, { PING_MS });
    await cluster.start(1, { PING_MS, CLUSTER: cluster.cluster.replace(`:${cluster.port(2)}`, `:${proxy.port}`) });
    const up = async (id: number): Promise<boolean | undefined> => (await cluster.state(id)).peers[0]?.up;
    await expectRecovery(proxy, async () => {
      const [one, other] = [await up(1), await up(2)];
      return one === other ? one : undefined;
    });
  });

  it('the console reconnects to a node', async () => {
    const cluster = await createCluster('1');
    const proxy = closeAfterTest(await startTcpProxy(cluster.port(1)));
    await cluster.start(1, { PING_MS });
    const parsed = parseCluster(cluster.cluster.replace(`:${cluster.port(1)}`, `:${proxy.port}`));
    if (!parsed.ok) return expect.fail(parsed.errors.join());
    const monitor = new Monitor(parsed.cluster, 'processes', { rho: ppm(200) });
    closeAfterTest<Collector>(
      startCollector(parsed.cluster, key, monitor, {
        nowUs: () => performance.now() * 1_000,
        bootId: 'a host of its own',
        usesHostClocks: false,
        wallUs: wallNow,
        random: () => 0,
        pingMs: Number(PING_MS),
        warn: () => undefined,
      }),
    );
    await expectRecovery(proxy, () => monitor.nodes[0]?.connected);
  });

  it('the web UI reconnects to the console', async () => {
    const served = closeAfterTest(await startTestConsole({ pingMs: 40 }));
    startNodes(served.monitor, {});
    served.monitor.tick(100_000);
    const proxy = closeAfterTest(await startTcpProxy(served.port));
    const ticks = setInterval(() => served.live.tick(), 20);
    cleanUps.push(() => clearInterval(ticks));
    const store = new Store();
    const sockets: WebSocket[] = [];
    cleanUps.push(() => sockets.map((socket) => socket.terminate()));
    const faster = 20;
    connectLive(store, undefined, {
      connect() {
        const origin = `http://127.0.0.1:${proxy.port}`;
        const options = { origin, perMessageDeflate: false, closeTimeout: 100 };
        const socket = new WebSocket(`ws://127.0.0.1:${proxy.port}/live`, options);
        socket.on('error', () => undefined);
        sockets.push(socket);
        return socket as unknown as Socket;
      },
      nowMs: () => performance.now() * faster,
      random: () => 0,
      after: (ms, run) => {
        const timer = setTimeout(run, ms / faster);
        cleanUps.push(() => clearTimeout(timer));
      },
    });
    await expectRecovery(proxy, () => store.connection.peek().is === 'live');
    await expect.poll(() => served.live.viewers()).toBe(1);
  });

  it('the command line reconnects to the console, and exits when the console stops', async () => {
    const served = await startTestConsole({ pingMs: 40 });
    const proxy = closeAfterTest(await startTcpProxy(served.port));
    vi.stubEnv('PING_MS', PING_MS);
    cleanUps.push(() => vi.unstubAllEnvs());
    let shownMs = 0;
    const watched = watchState({ consoleUrl: `http://127.0.0.1:${proxy.port}` }, () => {
      shownMs = performance.now();
    });
    const ended = expect(watched).rejects.toThrow('the cluster has stopped');
    await expectRecovery(proxy, () => performance.now() - shownMs < 1_000);
    await served.close();
    proxy.close();
    await ended;
  });
});
