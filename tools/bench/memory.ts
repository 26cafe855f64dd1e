/** Measures the memory of a process and its descendants, on Linux. */
import { readFileSync } from 'node:fs';
import { listDescendants } from '../../services/common/program/process-group.ts';

/**
 * The file in /proc/PID that has each field. `Pss` is the current memory of a process, with its share of the pages that
 * others use too. `VmHWM` is the peak of its resident memory so far.
 */
const files = { Pss: 'smaps_rollup', VmHWM: 'status' } as const;
type MemoryField = keyof typeof files;

const sampleEveryMs = 50;

function readBytes(pid: number, field: MemoryField): number {
  try {
    return (
      Number(
        new RegExp(`^${field}:\\s*(\\d+) kB`, 'm').exec(readFileSync(`/proc/${pid}/${files[field]}`, 'utf8'))?.[1] ?? 0,
      ) * 1_024
    );
  } catch {
    return 0;
  }
}

export const readTotalBytes = (root: number, field: MemoryField): number =>
  [root, ...listDescendants(root)].reduce((total, pid) => total + readBytes(pid, field), 0);

/**
 * Returns the largest sum of `field` over the processes, in megabytes, that was seen before `ended` settled. Returns
 * `null` if none was read.
 */
export async function measurePeakMegabytes(
  root: number | undefined,
  field: MemoryField,
  ended: Promise<unknown>,
): Promise<number | null> {
  let peakBytes = 0;
  const sampler = setInterval(() => {
    if (root !== undefined) peakBytes = Math.max(peakBytes, readTotalBytes(root, field));
  }, sampleEveryMs);
  await ended.finally(() => clearInterval(sampler));
  return peakBytes === 0 ? null : Math.round(peakBytes / 1e6);
}
