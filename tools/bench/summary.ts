/**
 * Summarises the failover trials: minimum, median and maximum of each case, the ratio to etcd, and the result table.
 */
import { formatTable } from '../../shared/core/text/table.ts';
import type { BenchSubject, FailoverTrial, LeaderFault } from './subject.ts';

export interface FailoverCase extends Pick<BenchSubject, 'system' | 'mode' | 'settings'> {
  readonly fault: LeaderFault;
  readonly trials: readonly FailoverTrial[];
}

export interface TimingSummary {
  readonly minMs: number;
  readonly medianMs: number;
  readonly maxMs: number;
}

export interface ComparedCase extends FailoverCase, TimingSummary {
  /** The median divided by etcd's for the same fault, or `null` if etcd was not measured. */
  readonly ofEtcd: number | null;
}

export function summariseTimes(values: readonly number[]): TimingSummary {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (index: number): number => sorted[index] ?? Number.NaN;
  const middle = (sorted.length - 1) / 2;
  return { minMs: at(0), medianMs: (at(Math.floor(middle)) + at(Math.ceil(middle))) / 2, maxMs: at(sorted.length - 1) };
}

export function compareWithEtcd(cases: readonly FailoverCase[]): readonly ComparedCase[] {
  const measured = cases.map((benchCase) => ({
    ...benchCase,
    ...summariseTimes(benchCase.trials.map(({ ms }) => ms)),
  }));
  return measured.map((benchCase) => {
    const etcdCase = measured.find(({ system, fault }) => system === 'etcd' && fault === benchCase.fault);
    return {
      ...benchCase,
      ofEtcd: etcdCase === undefined || benchCase.system === 'etcd' ? null : benchCase.medianMs / etcdCase.medianMs,
    };
  });
}

export function formatFailoverTable(cases: readonly ComparedCase[]): readonly string[] {
  const rows = [
    ['system', 'mode', 'settings', 'leader is', 'trials', 'min', 'median', 'max', 'vs etcd'],
    ...cases.map(({ system, mode, settings, fault, trials, minMs, medianMs, maxMs, ofEtcd }) => [
      system,
      mode ?? '-',
      settings,
      fault === 'kill' ? 'killed' : 'paused',
      `${trials.length}`,
      ...[minMs, medianMs, maxMs].map((ms) => `${Math.round(ms)} ms`),
      ofEtcd === null ? '-' : ofEtcd.toFixed(2),
    ]),
  ];
  return formatTable(rows, { leftColumns: 4 }).map((line) => `  ${line}`);
}
