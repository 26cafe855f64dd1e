/** Two hundred students watch one control room: what that costs its machine and the network, with one among them who never reads. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { clusterOf } from '../../services/lab/launcher/cluster.ts';
import { type Launcher, launch } from '../../services/lab/launcher/launcher.ts';
import { open } from '../integration/console/browser-like.ts';

const viewers = 200;
const watchedUs = 10_000_000;

let launcher: Launcher;
beforeAll(async () => {
  launcher = await launch({ nodes: clusterOf(), ports: { base: 0, console: 0 }, env: { MODE: 'classic', LOG_LEVEL: 'warn' } });
});
afterAll(() => launcher.stop());

/** What the console's process holds in memory, in megabytes. */
const resident = (): number => Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${launcher.pidOf('console')}/status`, 'utf8'))?.[1]) / 1_024;

it.skipIf(process.platform !== 'linux')('takes less of the network than one video, and little memory', async () => {
  const port = launcher.ports.console;
  const first = open(port);
  first.say({ type: 'auth' });
  /** The first instant of which it hears after this one, in microseconds of true time. */
  const instant = async (after: number): Promise<number> => {
    first.frames.length = 0;
    const frame = await first.hears((f) => f.type === 'tick' && f.atUs >= after);
    return frame.type === 'tick' ? frame.atUs : 0;
  };
  await instant(0);
  const before = resident();

  let bytes = 0;
  /** As the page does, but it draws nothing. */
  const watch = async (): Promise<WebSocket> => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/live?packed`, { origin: `http://127.0.0.1:${port}`, perMessageDeflate: false });
    await once(socket, 'open');
    socket.send('{"type":"auth"}');
    socket.send('{"type":"want","messagesSinceUs":0}');
    socket.on('message', (data: Buffer) => {
      bytes += data.length;
    });
    return socket;
  };
  const crowd: WebSocket[] = [];
  while (crowd.length < viewers) crowd.push(...(await Promise.all(Array.from({ length: 20 }, watch))));
  crowd[0]?.pause();

  const began = await instant(0);
  bytes = 0;
  /** From the instant of a picture until it is heard, but for a constant, in milliseconds. */
  const ages: number[] = [];
  first.socket.on('message', () => {
    const frame = first.frames.at(-1);
    if (frame?.type === 'tick') ages.push(performance.now() - frame.atUs / 1_000);
  });
  const ended = await instant(began + watchedUs);
  const megabits = (bytes * 8) / (ended - began);
  const more = resident() - before;
  console.info(`${viewers} viewers: ${megabits.toFixed(1)} Mbit/s together, ${more.toFixed(0)} MB more in the console`);
  const [median = 0, most = 0] = [ages.sort((a, b) => a - b)[ages.length >> 1], ages.at(-1)];
  console.info(`the latest of ${ages.length} ticks was ${(most - median).toFixed(0)} ms later than the median`);
  for (const socket of [first.socket, ...crowd]) socket.terminate();
  expect(megabits).toBeLessThan(30);
  expect(more).toBeLessThan(60);
});
