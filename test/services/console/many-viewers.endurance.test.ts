/** The memory and bandwidth that one console needs for two hundred viewers, one of which never reads. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { type Launcher, launch } from '../../../services/launcher/launcher.ts';
import { openViewer } from '../../helpers/integration/console/web-client.ts';

const viewers = 200;
const watchedUs = 10_000_000;

let launcher: Launcher;
beforeAll(async () => {
  launcher = await launch({
    nodes: clusterOf(),
    ports: { base: 0, console: 0 },
    env: { MODE: 'classic', LOG_LEVEL: 'warn' },
  });
});
afterAll(() => launcher.stop());

/** The console's resident memory in megabytes. */
const resident = (): number =>
  Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${launcher.pidOf('console')}/status`, 'utf8'))?.[1]) / 1_024;

it.skipIf(process.platform !== 'linux')('two hundred viewers need less than 30 Mbit/s and 60 MB', async () => {
  const port = launcher.ports.console;
  const first = openViewer(port);
  first.send({ type: 'auth' });
  /** Returns the true time of the first tick at or after `after`, in microseconds. */
  const nextTickUs = async (after: number): Promise<number> => {
    first.frames.length = 0;
    const frame = await first.waitForFrame((f) => f.type === 'tick' && f.atUs >= after);
    return frame.type === 'tick' ? frame.atUs : 0;
  };
  await nextTickUs(0);
  const before = resident();

  let bytes = 0;
  /** Connects as the web UI does, and only counts the bytes. */
  const watch = async (): Promise<WebSocket> => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/live?packed`, {
      origin: `http://127.0.0.1:${port}`,
      perMessageDeflate: false,
    });
    await once(socket, 'open');
    socket.send('{"type":"auth","journal":true,"backlog":true}');
    socket.send('{"type":"want","messagesSinceUs":0}');
    socket.on('message', (data: Buffer) => {
      bytes += data.length;
    });
    return socket;
  };
  const sockets: WebSocket[] = [];
  while (sockets.length < viewers) sockets.push(...(await Promise.all(Array.from({ length: 20 }, watch))));
  sockets[0]?.pause();

  const began = await nextTickUs(0);
  bytes = 0;
  /** The delay of each tick in milliseconds, plus an unknown constant. */
  const ages: number[] = [];
  first.socket.on('message', () => {
    const frame = first.frames.at(-1);
    if (frame?.type === 'tick') ages.push(performance.now() - frame.atUs / 1_000);
  });
  const ended = await nextTickUs(began + watchedUs);
  const megabits = (bytes * 8) / (ended - began);
  const extraMemory = resident() - before;
  console.info(
    `${viewers} viewers: ${megabits.toFixed(1)} Mbit/s together, ${extraMemory.toFixed(0)} MB more in the console`,
  );
  const [median = 0, max = 0] = [ages.sort((a, b) => a - b)[ages.length >> 1], ages.at(-1)];
  console.info(`the latest of ${ages.length} ticks was ${(max - median).toFixed(0)} ms later than the median`);
  for (const socket of [first.socket, ...sockets]) socket.terminate();
  expect(megabits).toBeLessThan(30);
  expect(extraMemory).toBeLessThan(60);
});
