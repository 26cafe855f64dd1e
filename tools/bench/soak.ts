/**
 * Measures the memory and disk use of a running cluster with many viewers. One viewer never reads its socket, and every
 * process is scraped as often as by Prometheus. It asserts nothing. All sizes are in megabytes.
 *
 * A node retains its last four megabytes of history. A normal cluster fills that in ten minutes, and a busy one sooner.
 */
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { cannotStart } from '../../services/common/cli/failure.ts';
import { exitWhenInterrupted } from '../../services/common/cli/interrupts.ts';
import { consoleId } from '../../services/common/cluster.ts';
import { isLinux } from '../../services/common/platform.ts';
import { clusterOf } from '../../services/launcher/cluster.ts';
import { type Launcher, launch } from '../../services/launcher/launcher.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';

export interface SoakPlan {
  readonly minutes: number;
  readonly members: number;
  readonly viewers: number;
  readonly busy?: boolean;
}

const scrapeMs = 5_000;

async function watch(port: number): Promise<WebSocket> {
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

const readResident = (pid: number | undefined): number =>
  Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? Number.NaN) / 1_024;

/** A file may be deleted between the listing and `statSync`. */
const readDiskUse = (folder: string): number =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).reduce(
    (sum, file) => sum + (statSync(join(file.parentPath, file.name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  ) / 1e6;

/** The heap use of the console, and then of each node. */
const scrapeHeaps = ({ nodes, ports }: Launcher): Promise<readonly number[]> =>
  Promise.all(
    [consoleId, ...nodes.map(({ id }) => id)].map(async (id) => {
      const metrics = await (await fetch(`http://127.0.0.1:${ports.base + id}/metrics`)).text();
      return Number(/^nodejs_heap_size_used_bytes (\S+)/m.exec(metrics)?.[1]) / 1e6;
    }),
  );

/** The minimum over a minute approximates the memory that garbage collection cannot free. */
async function scrapeForAMinute(launcher: Launcher): Promise<readonly number[]> {
  let smallest = await scrapeHeaps(launcher);
  const untilMs = performance.now() + 60_000;
  while (performance.now() < untilMs) {
    await pause(scrapeMs);
    const heaps = await scrapeHeaps(launcher);
    smallest = smallest.map((heap, i) => Math.min(heap, heaps[i] ?? heap));
  }
  return smallest;
}

const meanOf = (all: readonly number[]): number => all.reduce((sum, one) => sum + one, 0) / all.length;

function formatSizes(launcher: Launcher, [consoleHeap = Number.NaN, ...heaps]: readonly number[]): string {
  const nodes = launcher.nodes.map(({ name }) => readResident(launcher.pidOf(name)));
  return [
    `${readResident(launcher.pidOf('console')).toFixed(0)} ${consoleHeap.toFixed(1)}`.padStart(16),
    `${meanOf(nodes).toFixed(1)} ${Math.max(...nodes).toFixed(1)} ${meanOf(heaps).toFixed(2)}`.padStart(29),
    readDiskUse(launcher.workspace.folder).toFixed(2).padStart(8),
  ].join('  ');
}

export async function runSoakBench({ minutes, members, viewers, busy }: SoakPlan): Promise<void> {
  if (!isLinux) throw cannotStart('the memory of a process can be read only on Linux');
  exitWhenInterrupted();
  const launcher = await launch({
    nodes: clusterOf(members),
    ports: { base: 0, console: 0 },
    env: { MODE: 'classic', ...(busy && { MUTEX_THINK_MS: 'saturated' }) },
  });
  const port = launcher.ports.console;
  const sockets: WebSocket[] = [];
  try {
    while (sockets.length < viewers) {
      const batch = Array.from({ length: Math.min(10, viewers - sockets.length) }, () => watch(port));
      sockets.push(...(await Promise.all(batch)));
    }
    sockets[0]?.pause();
    console.log('minute  console MB, heap  nodes MB, mean and max,  heap  files MB  watching');
    for (let minute = 0; minute <= minutes; minute += 1) {
      const heaps = await (minute === 0 ? scrapeHeaps(launcher) : scrapeForAMinute(launcher));
      const open = sockets.filter(({ readyState }) => readyState === WebSocket.OPEN).length;
      console.log(`${String(minute).padStart(6)}  ${formatSizes(launcher, heaps)}  ${open}`);
    }
    const { verdicts } = (await (await fetch(`http://127.0.0.1:${port}/api/state`)).json()) as StateView;
    for (const { rule, verdict, detail } of verdicts) console.log(`${verdict.padEnd(18)} ${rule}: ${detail}`);
  } finally {
    for (const socket of sockets) socket.terminate();
    await launcher.stop();
  }
}
