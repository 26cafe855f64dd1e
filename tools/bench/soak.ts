/**
 * Measures the memory and disk use of a running cluster with many viewers. One viewer never reads its socket, and every
 * process is scraped as often as by Prometheus. It asserts nothing.
 *
 *     npm run bench:soak -- --minutes 10 --members 5 --viewers 50
 *
 * A node retains its last four megabytes of history. A normal cluster fills that in ten minutes, and a `--busy` one
 * sooner.
 */
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { WebSocket } from 'ws';
import { consoleId } from '../../services/common/cluster.ts';
import { clusterOf } from '../../services/launcher/cluster.ts';
import { launch } from '../../services/launcher/launcher.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    members: { type: 'string', default: '5' },
    viewers: { type: 'string', default: '50' },
    busy: { type: 'boolean', default: false },
  },
});
const [minutes, members, viewers] = [values.minutes, values.members, values.viewers].map(Number) as [
  number,
  number,
  number,
];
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
  const socket = new WebSocket(`ws://127.0.0.1:${port}/live?packed`, {
    origin: `http://127.0.0.1:${port}`,
    perMessageDeflate: false,
  });
  await once(socket, 'open');
  socket.send('{"type":"auth"}');
  socket.on('message', () => undefined);
  // The console disconnects a viewer that does not read.
  socket.on('error', () => undefined);
  return socket;
}
const sockets: WebSocket[] = [];
while (sockets.length < viewers)
  sockets.push(...(await Promise.all(Array.from({ length: Math.min(10, viewers - sockets.length) }, watch))));
sockets[0]?.pause();

/** Resident memory. This and all sizes below are in megabytes. */
const resident = (name: string): number =>
  Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${launcher.pidOf(name)}/status`, 'utf8'))?.[1] ?? Number.NaN) /
  1_024;
/** A file may be deleted between the listing and `statSync`. */
const onDisk = (folder: string): number =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).reduce(
    (sum, file) => sum + (statSync(join(file.parentPath, file.name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  ) / 1e6;
/**
 * The heap use of each process. The minimum over a minute approximates the memory that garbage collection cannot free.
 */
const heapSizes = async (): Promise<readonly number[]> =>
  Promise.all(
    scraped.map(async (url) => {
      const metrics = await (await fetch(url)).text();
      return Number(/^nodejs_heap_size_used_bytes (\S+)/m.exec(metrics)?.[1]) / 1e6;
    }),
  );
const meanOf = (all: readonly number[]): number => all.reduce((sum, one) => sum + one, 0) / all.length;

console.log('minute  console MB, heap  nodes MB, mean and max,  heap  files MB  watching');
let minHeaps = await heapSizes();
for (let minute = 0; minute <= minutes; minute += 1) {
  const [consoleRss = Number.NaN, ...nodes] = names.map(resident);
  const [consoleHeap = Number.NaN, ...heaps] = minHeaps;
  const open = sockets.filter(({ readyState }) => readyState === WebSocket.OPEN).length;
  const row = [
    `${consoleRss.toFixed(0)} ${consoleHeap.toFixed(1)}`.padStart(16),
    `${meanOf(nodes).toFixed(1)} ${Math.max(...nodes).toFixed(1)} ${meanOf(heaps).toFixed(2)}`.padStart(29),
  ];
  console.log(
    [String(minute).padStart(6), ...row, onDisk(launcher.workspace.folder).toFixed(2).padStart(8), open].join('  '),
  );
  minHeaps = await heapSizes();
  for (const until = performance.now() + 60_000; minute < minutes && performance.now() < until; await pause(scrapeMs)) {
    const now = await heapSizes();
    minHeaps = minHeaps.map((one, i) => Math.min(one, now[i] ?? one));
  }
}
const { verdicts } = (await (await fetch(`http://127.0.0.1:${port}/api/state`)).json()) as StateView;
for (const { rule, verdict, detail } of verdicts) console.log(`${verdict.padEnd(18)} ${rule}: ${detail}`);
for (const socket of sockets) socket.terminate();
await launcher.stop();
