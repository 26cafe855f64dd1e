/**
 * True time where a cluster has several hosts: the wall clock of each, as its NTP daemon keeps it, and how far that vouches for it.
 *
 * The wall clock is read once, and the counter goes on from there: true time never jumps. Where the host's clock is set later, what it is
 * off by then is added to the error. Programs of one host read the same clock, some microseconds apart.
 */
import { execFile } from 'node:child_process';
import { bootId, countFrom } from './clock.ts';
import { WallAnchor } from './wall-anchor.ts';

/** What TRUE_TIME says: the host's own counter, the clocks of the hosts, or a host that is played, off by so much and vouching for so much. */
export type TrueTimeSource = 'counter' | 'hosts' | { readonly host: string; readonly offsetUs: number; readonly withinUs: number };

/** How far this host's true time may be from that of others, in microseconds; `null` where nobody knows. */
export interface HostClock {
  readonly source: 'counter' | 'chronyd' | 'kernel' | 'played' | 'unknown';
  readonly estimatedUs: number | null;
  readonly maximumUs: number | null;
}

const unknown: HostClock = { source: 'unknown', estimatedUs: null, maximumUs: null };
const everyMs = 16_000;
const timeoutMs = 1_000;

/** Sets what this program takes for true time, and answers what is known of it from then on. */
export function reckonBy(source: TrueTimeSource): () => HostClock {
  if (source === 'counter') return () => ({ ...unknown, source });
  const wall = new WallAnchor();
  if (typeof source === 'object') {
    const { host, offsetUs, withinUs } = source;
    countFrom(wall.now() + offsetUs, host);
    return () => ({ source: 'played', estimatedUs: withinUs, maximumUs: withinUs });
  }
  countFrom(wall.now(), `${bootId()} by its wall clock`);
  const since = new WallAnchor();
  let newest = unknown;
  const ask = (): void => void read().then((clock) => (newest = clock));
  ask();
  setInterval(ask, everyMs).unref();
  return () => {
    const asideUs = Math.abs(since.now());
    const { source: from, estimatedUs, maximumUs } = newest;
    return { source: from, estimatedUs, maximumUs: maximumUs === null ? null : Math.ceil(maximumUs + asideUs) };
  };
}

/** The daemon knows better than the kernel, which takes any crystal to be as bad as they come. A container reaches only the kernel. */
async function read(): Promise<HostClock> {
  return byDaemon(await output('chronyc', ['-c', '-n', 'tracking'])) ?? byKernel(await output('perl', ['-e', adjtimex])) ?? unknown;
}

/** adjtimex(2) with no mode set only reads; its number is that of the machine's architecture. Perl is part of every Debian. */
const numbers: Partial<Record<NodeJS.Architecture, number>> = { x64: 159, arm64: 171 };
const adjtimex = `$t = pack("x256"); $state = syscall(${numbers[process.arch] ?? -1}, $t); print join(",", $state, (unpack("LLqqqqi", $t))[4, 5]);`;

/** What `adjtimex` prints: the state of the clock, its maximum and its estimated error. */
export function byKernel(text: string): HostClock | undefined {
  const [state = Number.NaN, maximumUs = Number.NaN, estimatedUs = Number.NaN] = text.split(',').map(Number);
  // 5: nobody sets it. An estimate of nought is that of a client which estimates nothing, such as systemd-timesyncd.
  if (!(state >= 0 && state < 5 && maximumUs >= 0 && estimatedUs > 0)) return undefined;
  return { source: 'kernel', estimatedUs, maximumUs };
}

/** What `chronyc -c tracking` prints: the clock is at most as far off as the last correction, the dispersion and half the delay together. */
export function byDaemon(text: string): HostClock | undefined {
  const fields = text.trim().split(',');
  const [offset = Number.NaN, , rms = Number.NaN, , , , delay = Number.NaN, dispersion = Number.NaN] = fields.slice(4).map(Number);
  const maximum = Math.abs(offset) + dispersion + delay / 2;
  if (fields.length !== 14 || fields[13] === 'Not synchronised' || !Number.isFinite(maximum) || !Number.isFinite(rms)) return undefined;
  return { source: 'chronyd', estimatedUs: Math.round((Math.abs(offset) + rms) * 1e6), maximumUs: Math.ceil(maximum * 1e6) };
}

const output = (program: string, args: readonly string[]): Promise<string> =>
  new Promise((resolve) => execFile(program, args, { timeout: timeoutMs }, (error, text) => resolve(error === null ? text : '')));
