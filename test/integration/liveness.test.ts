/**
 * Every connection that stays open, over a line that goes dead without telling either end: both notice, both let go, and once the
 * line is mended they find each other again.
 */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { wallNow } from '../../services/common/clock.ts';
import { parseCluster } from '../../services/common/cluster.ts';
import { type Collector, startCollector } from '../../services/console/collector.ts';
import { Monitor } from '../../services/console/monitor/monitor.ts';
import { watchState } from '../../services/lab/commands/cluster/status.ts';
import { connectLive, type Socket } from '../../services/web/connection/live.ts';
import { createStore } from '../../services/web/state/store.ts';
import { ppm } from '../../shared/time.ts';
import { steady } from '../unit/services/console/cast.ts';
import { serve } from './console/served.ts';
import { type Line, lineTo } from './line.ts';
import { key, type Lab, lab, until } from './node/lab.ts';

const PING_MS = '40';
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});
const toBeEnded = <T extends { close(): unknown }>(thing: T): T => {
  ends.push(() => thing.close());
  return thing;
};

/** Goes dead for as long as it takes that both ends have let go, and is mended; then `isUp` must come true again. */
async function survives(line: Line, isUp: () => unknown | Promise<unknown>): Promise<void> {
  await until('connected', async () => (await isUp()) === true);
  line.goDead();
  await until('one end has noticed', async () => (await isUp()) === false);
  await until('nobody holds on to what is dead', () => line.leftOpen() === 0);
  line.mend();
  await until('connected again', async () => (await isUp()) === true);
}

async function world(...nodes: string[]): Promise<Lab> {
  return toBeEnded(await lab(...nodes));
}

describe('over a line that goes dead', () => {
  it('two peers', async () => {
    const here = await world('1', '2');
    const line = toBeEnded(await lineTo(here.port(2)));
    await here.start(2, { PING_MS });
    await here.start(1, { PING_MS, CLUSTER: here.cluster.replace(`:${here.port(2)}`, `:${line.port}`) });
    const up = async (id: number): Promise<boolean | undefined> => (await here.state(id)).peers[0]?.up;
    await survives(line, async () => {
      const [one, other] = [await up(1), await up(2)];
      return one === other ? one : undefined;
    });
  });

  it('console and node', async () => {
    const here = await world('1');
    const line = toBeEnded(await lineTo(here.port(1)));
    await here.start(1, { PING_MS });
    const parsed = parseCluster(here.cluster.replace(`:${here.port(1)}`, `:${line.port}`));
    if (!parsed.ok) return expect.fail(parsed.errors.join());
    const room = new Monitor(parsed.cluster, 'processes', { rho: ppm(200) });
    toBeEnded<Collector>(
      startCollector(parsed.cluster, key, room, {
        nowUs: () => performance.now() * 1_000,
        bootId: 'a host of its own',
        usesHostClocks: false,
        wallUs: wallNow,
        random: () => 0,
        pingMs: Number(PING_MS),
        warn: () => undefined,
      }),
    );
    await survives(line, () => room.nodes[0]?.connected);
  });

  it('page and console', async () => {
    const served = toBeEnded(await serve({ pingMs: 40 }));
    steady(served.room, {});
    served.room.tick(100_000);
    const line = toBeEnded(await lineTo(served.port));
    const ticks = setInterval(() => served.live.tick(), 20);
    ends.push(() => clearInterval(ticks));
    const store = createStore();
    const sockets: WebSocket[] = [];
    ends.push(() => sockets.map((socket) => socket.terminate()));
    const faster = 20;
    connectLive(store, undefined, {
      dial() {
        const origin = `http://127.0.0.1:${line.port}`;
        const options = { origin, perMessageDeflate: false, closeTimeout: 100 };
        const socket = new WebSocket(`ws://127.0.0.1:${line.port}/live`, options);
        socket.on('error', () => undefined);
        sockets.push(socket);
        return socket as unknown as Socket;
      },
      nowMs: () => performance.now() * faster,
      random: () => 0,
      after: (ms, run) => {
        const timer = setTimeout(run, ms / faster);
        ends.push(() => clearTimeout(timer));
      },
    });
    await survives(line, () => store.connection.peek().is === 'live');
    await expect.poll(() => served.live.viewers()).toBe(1);
  });

  it('command line and console, until the console is gone', async () => {
    const served = await serve({ pingMs: 40 });
    const line = toBeEnded(await lineTo(served.port));
    vi.stubEnv('PING_MS', PING_MS);
    ends.push(() => vi.unstubAllEnvs());
    let shownMs = 0;
    const watched = watchState({ consoleUrl: `http://127.0.0.1:${line.port}` }, () => {
      shownMs = performance.now();
    });
    const ended = expect(watched).rejects.toThrow('the cluster has ended');
    await survives(line, () => performance.now() - shownMs < 1_000);
    await served.close();
    line.close();
    await ended;
  });
});
