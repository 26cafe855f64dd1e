/**
 * The source of true time for a real node: the host's monotonic clock, which all containers on the host share.
 *
 * Algorithms must not read true time. Only the runtimes, the checkers and the oracle may. The monotonic clock counts
 * from the host's boot, so two readings are comparable only if their boot ids are equal. A cluster on several hosts
 * uses the hosts' wall clocks instead (`services/common/host-clock.ts`).
 */

import { hostname } from 'node:os';
import type { TrueTime } from '../../shared/core/time.ts';
import { readKernelBootId } from './platform.ts';

/** True time at the moment when the monotonic counter was zero. It stays constant while the program runs. */
let zeroUs = 0;
let host: string | undefined;

export const trueNow = (): TrueTime => (Number(process.hrtime.bigint() / 1_000n) + zeroUs) as TrueTime;

let startUs: number | undefined;

/** When this process began, before it had loaded any code. Each call returns the same value. */
export function processStartUs(): number {
  startUs ??= Math.round(trueNow() - process.uptime() * 1e6);
  return startUs;
}

/** Sets the origin of true time, and the name that `bootId` returns. Call it once, before any time is measured. */
export function setTrueTimeOrigin(originUs: number, hostId: string): void {
  zeroUs = originUs;
  host = hostId;
}

/** The host's wall clock, in microseconds since 1970. It is never used to measure a duration. */
export const wallNow = (): number => Date.now() * 1_000;

/**
 * Identifies one boot of one host. If the kernel provides no boot id, as on Windows, the host name is
 * used. Without either, the id is random, so this process's true time is not comparable with that of any other
 * process.
 */
export function bootId(): string {
  host ??= readKernelBootId() ?? (hostname() || crypto.randomUUID());
  return host;
}
