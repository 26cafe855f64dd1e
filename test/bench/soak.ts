/**
 * What a cluster holds in memory and on the disk while it runs and is watched: `npm run bench:soak`. Among those who watch is one who never
 * reads, and every program is asked for its metrics as often as Prometheus does. Nothing here can fail.
 *
 *     npm run bench:soak -- --minutes 10 --members 5 --viewers 50
 *
 * A node keeps its last four megabytes of history. An everyday cluster fills that in ten minutes, and one that is `--busy` sooner.
 */
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { WebSocket } from 'ws';
import { consoleId } from '../../services/common/cluster.ts';
import type { StateView } from '../../services/console/protocol/live-frames.ts';
import { clusterOf } from '../../services/lab/launcher/cluster.ts';
import { launch } from '../../services/lab/launcher/launcher.ts';

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    members: { type: 'string', default: '5' },
    viewers: { type: 'string', default: '50' },
    busy: { type: 'boolean', default: false },
  },
});
const [minutes, members, viewers] = [values.minutes, values.members, values.viewers].map(Number) as [number, number, number];
const scrapeMs = 5_000;

const launcher = await launch({
  nodes: clusterOf(members),
  ports: { base: 0, console: 0 },
  env: { MODE: 'classic', ...(values.busy && { MUTEX_THINK_MS: 'saturated' }) },
});
const { console: port, base } = launcher.ports;
const names = ['console', ...launcher.nodes.map(({ name }) => name)];
const scraped = [consoleId, ...launcher.nodes.map(({ id }) => id)].map((id) => `http://127.0.0.1:${base + id}/metrics`);

async function watch(): Promise<WebSocket> {
  const socket = new WebSocket(`ws://127.0.0.1:${port}/live?packed`, { origin: `http://127.0.0.1:${port}`, perMessageDeflate: false });
  await once(socket, 'open');
  socket.send('{"type":"auth"}');
  socket.on('message', () => undefined);
  // The console cuts off who does not read.
  socket.on('error', () => undefined);
  return socket;
}
const crowd: WebSocket[] = [];
while (crowd.length < viewers) crowd.push(...(await Promise.all(Array.from({ length: Math.min(10, viewers - crowd.length) }, watch))));
crowd[0]?.pause();

/** In megabytes, as are all that follow. */
const resident = (name: string): number =>
  Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${launcher.pidOf(name)}/status`, 'utf8'))?.[1] ?? Number.NaN) / 1_024;
/** A file may be gone before it is looked at. */
const onDisk = (folder: string): number =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).reduce(
    (sum, file) => sum + (statSync(join(file.parentPath, file.name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  ) / 1e6;
/** What each program holds on its heap: the least within a minute is what no collection frees. */
const held = async (): Promise<readonly number[]> =>
  Promise.all(
    scraped.map(async (url) => {
      const metrics = await (await fetch(url)).text();
      return Number(/^nodejs_heap_size_used_bytes (\S+)/m.exec(metrics)?.[1]) / 1e6;
    }),
  );
const meanOf = (all: readonly number[]): number => all.reduce((sum, one) => sum + one, 0) / all.length;

console.log('minute  console MB, heap  nodes MB, mean and most, heap  files MB  watching');
let least = await held();
for (let minute = 0; minute <= minutes; minute += 1) {
  const [room = Number.NaN, ...nodes] = names.map(resident);
  const [roomHeap = Number.NaN, ...heaps] = least;
  const open = crowd.filter(({ readyState }) => readyState === WebSocket.OPEN).length;
  const row = [
    `${room.toFixed(0)} ${roomHeap.toFixed(1)}`.padStart(16),
    `${meanOf(nodes).toFixed(1)} ${Math.max(...nodes).toFixed(1)} ${meanOf(heaps).toFixed(2)}`.padStart(29),
  ];
  console.log([String(minute).padStart(6), ...row, onDisk(launcher.workspace.folder).toFixed(2).padStart(8), open].join('  '));
  least = await held();
  for (const until = performance.now() + 60_000; minute < minutes && performance.now() < until; await pause(scrapeMs)) {
    const now = await held();
    least = least.map((one, i) => Math.min(one, now[i] ?? one));
  }
}
const { verdicts } = (await (await fetch(`http://127.0.0.1:${port}/api/state`)).json()) as StateView;
for (const { rule, verdict, detail } of verdicts) console.log(`${verdict.padEnd(18)} ${rule}: ${detail}`);
for (const socket of crowd) socket.terminate();
await launcher.stop();
