/**
 * The mutual exclusion benchmark. Five members request the critical section continuously and leave it at once, with no
 * added link delay. It measures the entries per second and the handover time (synchronisation delay).
 *
 * The cluster has no ledger, so only the lock is measured. The lock writes nothing to disk.
 */

import { fetchHistory } from '../../services/lab/client/console-client.ts';
import { waitForResult } from '../../services/lab/client/wait.ts';
import { startProcesses } from '../../services/lab/runner/real-cluster.ts';
import { clusterOf } from '../../services/launcher/cluster.ts';
import { formatTable } from '../../shared/core/text/table.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import { measureEtcdLock } from './etcd-lock.ts';
import type { BenchObserver, TimedSection } from './subject.ts';
import { summariseTimes } from './summary.ts';

const benchmarkedLocks = ['central', 'central-lease', 'token-ring'] as const;

export interface LockResult {
  readonly system: string;
  readonly entries: number;
  readonly perSecond: number;
  /** The time from one member's exit to another member's entry. */
  readonly handover: { readonly medianMs: number; readonly p99Ms: number };
  /** Entries per second divided by etcd's. */
  readonly ofEtcd: number | null;
}

export interface LockPlan {
  readonly entries: number;
  readonly seed: number;
  readonly etcd: string | undefined;
}

const members = clusterOf().filter(({ role }) => role === 'member');

export async function runMutexBench(
  { entries, seed, etcd }: LockPlan,
  observer: BenchObserver<readonly LockResult[]>,
): Promise<readonly LockResult[]> {
  const locks = [
    ...benchmarkedLocks.map((system) => ({ system, measure: () => measureLockstepLock(system, entries, seed) })),
    ...(etcd === undefined ? [] : [{ system: 'etcd', measure: () => measureEtcdLock(entries) }]),
  ];
  const measured: Omit<LockResult, 'ofEtcd'>[] = [];
  for (const { system, measure } of locks) {
    observer.show(`lock ${measured.length + 1} of ${locks.length}: ${system}`);
    measured.push(summariseSections(system, await measure()));
    observer.update(addRatiosToEtcd(measured));
  }
  return addRatiosToEtcd(measured);
}

function addRatiosToEtcd(measured: readonly Omit<LockResult, 'ofEtcd'>[]): readonly LockResult[] {
  const etcdResult = measured.find(({ system }) => system === 'etcd');
  return measured.map((result) => ({
    ...result,
    ofEtcd: etcdResult === undefined || result === etcdResult ? null : result.perSecond / etcdResult.perSecond,
  }));
}

/** The first tenth of the entries is warm-up and is not measured. */
export function summariseSections(system: string, sections: readonly TimedSection[]): Omit<LockResult, 'ofEtcd'> {
  const counted = sections.toSorted((a, b) => a.from - b.from).slice(Math.floor(sections.length / 10));
  const gaps = counted.flatMap((section, i) => {
    const before = counted[i - 1];
    return before === undefined || before.by === section.by ? [] : [(section.from - before.until) / 1_000];
  });
  const sorted = gaps.toSorted((a, b) => a - b);
  const span = ((counted.at(-1)?.from ?? 0) - (counted[0]?.from ?? 0)) / 1e6;
  return {
    system,
    entries: counted.length,
    perSecond: (counted.length - 1) / span,
    handover: {
      medianMs: summariseTimes(gaps).medianMs,
      p99Ms: sorted[Math.floor(sorted.length * 0.99)] ?? Number.NaN,
    },
  };
}

async function measureLockstepLock(
  mutex: (typeof benchmarkedLocks)[number],
  entries: number,
  seed: number,
): Promise<readonly TimedSection[]> {
  // Slow heartbeats prevent false suspicions on a busy machine. An empty variable counts as unset.
  const env = {
    ELECTION: 'bully',
    DRIFTS: 'real',
    SETTLE_MS: '',
    CLOCK_PERIOD_MS: '',
    HEARTBEAT_MS: '1000',
    MUTEX_THINK_MS: 'saturated',
    MUTEX_HOLD_MS: '0:0',
    LINK_DELAY: 'none',
    LINK_LOSS: '0',
  };
  const cluster = await startProcesses({ nodes: members, mutex, seed, env });
  try {
    const history: HistoryEvent[] = [];
    return await waitForResult(60_000, `${mutex} did not reach ${entries} entries`, async () => {
      const newEvents = await fetchHistory(cluster.console, history.at(-1)?.seq ?? 0);
      for (const event of newEvents) history.push(event);
      const sections = sectionsOf(history);
      return sections.length >= entries ? sections.slice(0, entries) : undefined;
    });
  } finally {
    await cluster.stop();
  }
}

function sectionsOf(events: readonly HistoryEvent[]): readonly TimedSection[] {
  const since = new Map<number, number>();
  return events.flatMap((event) => {
    if (event.kind === 'mutex.entered') since.set(event.node, event.trueUs);
    const from = since.get(event.node);
    return event.kind === 'mutex.exited' && from !== undefined
      ? [{ by: `${event.node}`, from, until: event.trueUs }]
      : [];
  });
}

export function formatLockTable(results: readonly LockResult[]): readonly string[] {
  const rows = [
    ['lock', 'entries', 'per second', 'handover median', 'p99', 'vs etcd'],
    ...results.map(({ system, entries, perSecond, handover: { medianMs, p99Ms }, ofEtcd }) => [
      system,
      `${entries}`,
      perSecond.toFixed(0),
      `${medianMs.toFixed(2)} ms`,
      `${p99Ms.toFixed(2)} ms`,
      ofEtcd === null ? '-' : ofEtcd.toFixed(2),
    ]),
  ];
  return formatTable(rows).map((line) => `  ${line}`);
}
