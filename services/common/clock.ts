/**
 * Where a real node's true time comes from: the monotonic clock of the host, which all containers on it share.
 *
 * Only worlds, the oracle and the checkers may know it. It counts from the host's start, so that it can be compared only
 * where the boot id is the same. Where a cluster has several hosts, true time is what they all hold for it (`hosts.ts`).
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import type { TrueTime } from '../../shared/time.ts';

/** What true time showed when the counter was at nought, and whose time it is. The same from the start of a program to its end. */
let zeroUs = 0;
let host: string | undefined;

export const trueNow = (): TrueTime => (Number(process.hrtime.bigint() / 1_000n) + zeroUs) as TrueTime;

/** To be called once, before anything is timed. */
export function countFrom(zero: number, of: string): void {
  zeroUs = zero;
  host = of;
}

/** The host's wall clock, in microseconds since 1970. Nothing is timed by it. */
export const wallNow = (): number => Date.now() * 1_000;

/**
 * Names one start of one host. Where the kernel does not tell, the name of the host must do on a desktop, whose
 * processes share it; a process that knows neither shares its true time with nobody.
 */
export function bootId(): string {
  host ??= bootOf();
  return host;
}

function bootOf(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  } catch {
    return hostname() || randomUUID();
  }
}
