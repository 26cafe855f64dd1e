/**
 * Reads the CPU time of a container from its cgroup (control group), which includes its health checks. The files are
 * read on the host, because `docker exec` would add its own CPU time to the container's.
 */
import { readFileSync } from 'node:fs';

/**
 * Returns the file with the container's CPU time, given /proc/PID/cgroup of its main process. Returns `undefined` if
 * that process is not in the container, which happens if the engine runs on another kernel.
 */
export function findCpuFile(cgroups: string, containerId: string): string | undefined {
  const entries = [...cgroups.matchAll(/^\d+:([^:\n]*):(.*)$/gm)]
    .map(([, controllers = '', path = '']) => ({ controllers, path }))
    .filter(({ path }) => path.includes(containerId));
  const version1 = entries.find(({ controllers }) => controllers.split(',').includes('cpuacct'));
  if (version1 !== undefined) return `/sys/fs/cgroup/cpuacct${version1.path}/cpuacct.usage`;
  const version2 = entries.find(({ controllers }) => controllers === '');
  return version2 && `/sys/fs/cgroup${version2.path}/cpu.stat`;
}

/** Parses `cpu.stat` of cgroup version 2, or the nanoseconds in `cpuacct.usage` of version 1. */
export function parseCpuSeconds(text: string): number | undefined {
  const microseconds = /^usage_usec (\d+)$/m.exec(text)?.[1];
  if (microseconds !== undefined) return Number(microseconds) / 1e6;
  return /^\d+\n?$/.test(text) ? Number(text) / 1e9 : undefined;
}

/** Returns `undefined` if this machine has no such container, or if the container has stopped. */
export function readCpuSeconds(containerId: string, pid: number): number | undefined {
  try {
    const file = findCpuFile(readFileSync(`/proc/${pid}/cgroup`, 'utf8'), containerId);
    return file === undefined ? undefined : parseCpuSeconds(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}
