/**
 * The standard `process_*` and `nodejs_*` metrics, with the names, types and labels of the Prometheus client for Node.
 *
 * The library's own collectors are too costly for one scrape a second: they have timers of their own, and format every line again for each scrape.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { constants, type PerformanceEntry, PerformanceObserver } from 'node:perf_hooks';
import { getHeapSpaceStatistics, getHeapStatistics, type HeapSpaceInfo } from 'node:v8';
import type { Ticker } from '../ticker.ts';
import { eventLoopMetrics } from './event-loop.ts';
import { headerOf, MetricFamily, type MetricText, singleValue } from './exposition.ts';

/** Starts to measure. Returns a function that reads all values and formats them. */
export function startProcessMetrics(ticker: Ticker): MetricText {
  const parts = [constantMetrics(), cpuMetrics(), memoryMetrics(), heapMetrics(), activityMetrics(), gcMetrics(), eventLoopMetrics(ticker)];
  return () => parts.map((text) => text()).join('');
}

/** Returns `undefined` on a system without `/proc`. */
function fromProc<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function constantMetrics(): MetricText {
  const [major, minor, patch] = process.versions.node.split('.');
  const maxFiles = fromProc(() => /^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1]);
  const text = [
    singleValue('process_start_time_seconds', 'gauge', 'Start time, in seconds since 1970.')(Math.round(Date.now() / 1_000 - process.uptime())),
    maxFiles === undefined ? '' : singleValue('process_max_fds', 'gauge', 'Limit on open file descriptors.')(Number(maxFiles)),
    headerOf('nodejs_version_info', 'gauge', 'Version of Node; always 1.'),
    `nodejs_version_info{version="${process.version}",major="${major}",minor="${minor}",patch="${patch}"} 1\n`,
  ].join('');
  return () => text;
}

function cpuMetrics(): MetricText {
  const start = process.cpuUsage();
  const inUser = singleValue('process_cpu_user_seconds_total', 'counter', 'CPU time in user mode.');
  const inSystem = singleValue('process_cpu_system_seconds_total', 'counter', 'CPU time in the kernel.');
  const total = singleValue('process_cpu_seconds_total', 'counter', 'CPU time in user mode and in the kernel.');
  return () => {
    const { user, system } = process.cpuUsage(start);
    return inUser(user / 1e6) + inSystem(system / 1e6) + total((user + system) / 1e6);
  };
}

function memoryMetrics(): MetricText {
  const resident = singleValue('process_resident_memory_bytes', 'gauge', 'Resident memory.');
  const virtual = singleValue('process_virtual_memory_bytes', 'gauge', 'Virtual memory.');
  const data = singleValue('process_heap_bytes', 'gauge', 'Size of the data segment.');
  const files = singleValue('process_open_fds', 'gauge', 'Open file descriptors.');
  const readLinux = (): string => {
    const status = readFileSync('/proc/self/status', 'utf8');
    const bytes = (key: string): number => Number.parseInt(status.slice(status.indexOf(key) + key.length), 10) * 1_024;
    // The list includes the descriptor that reads it.
    return resident(bytes('VmRSS:')) + virtual(bytes('VmSize:')) + data(bytes('VmData:')) + files(readdirSync('/proc/self/fd').length - 1);
  };
  return () => (process.platform === 'linux' ? fromProc(readLinux) : undefined) ?? resident(process.memoryUsage.rss());
}

function heapMetrics(): MetricText {
  const total = singleValue('nodejs_heap_size_total_bytes', 'gauge', 'Size of the JavaScript heap.');
  const used = singleValue('nodejs_heap_size_used_bytes', 'gauge', 'Used part of the JavaScript heap.');
  const external = singleValue('nodejs_external_memory_bytes', 'gauge', 'Memory of JavaScript objects outside the heap.');
  const labels = getHeapSpaceStatistics().map(({ space_name }) => ({ space: space_name.replace(/_space$/, '') }));
  const bySpace = (name: string, help: string, read: (space: HeapSpaceInfo) => number) => {
    const family = new MetricFamily(`nodejs_heap_space_size_${name}_bytes`, { kind: 'gauge', help, labelNames: ['space'] });
    return (spaces: readonly HeapSpaceInfo[]): string => {
      for (let i = 0; i < spaces.length; i++) family.record(labels[i] ?? {}, read(spaces[i] as HeapSpaceInfo));
      return family.text();
    };
  };
  const spaceTotal = bySpace('total', 'Size of each space of the JavaScript heap.', (space) => space.space_size);
  const spaceUsed = bySpace('used', 'Used part of each space of the JavaScript heap.', (space) => space.space_used_size);
  const spaceFree = bySpace('available', 'Free part of each space of the JavaScript heap.', (space) => space.space_available_size);
  return () => {
    const [heap, spaces] = [getHeapStatistics(), getHeapSpaceStatistics()];
    const sizes = total(heap.total_heap_size) + used(heap.used_heap_size) + external(heap.external_memory);
    return sizes + spaceTotal(spaces) + spaceUsed(spaces) + spaceFree(spaces);
  };
}

/** The things that keep the event loop alive, by type. */
function activityMetrics(): MetricText {
  // Node has no public function that lists handles and requests separately.
  const internal = process as Partial<Record<'_getActiveHandles' | '_getActiveRequests', () => readonly (object | undefined)[]>>;
  const classesOf = (objects: readonly (object | undefined)[] = []): readonly string[] => objects.map((one) => one?.constructor?.name ?? 'unknown');
  const resources = countsByType('resources');
  const handles = countsByType('handles');
  const requests = countsByType('requests');
  return () =>
    resources(process.getActiveResourcesInfo()) +
    handles(classesOf(internal._getActiveHandles?.())) +
    requests(classesOf(internal._getActiveRequests?.()));
}

function countsByType(what: string): (types: readonly string[]) => string {
  const name = `nodejs_active_${what}`;
  const header = headerOf(name, 'gauge', `Active ${what}, by type.`);
  const total = singleValue(`${name}_total`, 'gauge', `Active ${what} of all types.`);
  return (types) => {
    const counts = new Map<string, number>();
    for (const type of types) counts.set(type, (counts.get(type) ?? 0) + 1);
    let text = header;
    for (const [type, count] of counts) text += `${name}{type="${type}"} ${count}\n`;
    return text + total(types.length);
  };
}

const gcKinds: Readonly<Record<number, string>> = {
  [constants.NODE_PERFORMANCE_GC_MAJOR]: 'major',
  [constants.NODE_PERFORMANCE_GC_MINOR]: 'minor',
  [constants.NODE_PERFORMANCE_GC_INCREMENTAL]: 'incremental',
  [constants.NODE_PERFORMANCE_GC_WEAKCB]: 'weakcb',
};

function gcMetrics(): MetricText {
  const durations = new MetricFamily('nodejs_gc_duration_seconds', {
    kind: 'histogram',
    help: 'Duration of garbage collections.',
    labelNames: ['kind'],
    buckets: [0.001, 0.01, 0.1, 1, 2, 5],
  });
  new PerformanceObserver((list) => {
    for (const { detail, duration } of list.getEntries() as (PerformanceEntry & { readonly detail: { readonly kind: number } })[])
      durations.record({ kind: gcKinds[detail.kind] ?? 'other' }, duration / 1_000);
  }).observe({ entryTypes: ['gc'] });
  return () => durations.text();
}
