/**
 * How soon a process may call for another election. Calls that follow each other closely are put off, longer each time and by a
 * random part, so that a link that is open in one direction only makes no storm of them.
 */
import type { Reading, Term } from '../protocol.ts';
import { type Duration, elapsed, type MonoTime, microseconds, none, seconds, shortest } from '../time.ts';

/** Calls of this process that followed each other closely, when the last one was, and why one is put off, if one is. */
export interface Calls {
  readonly streak: number;
  readonly last: MonoTime | undefined;
  readonly putOff: PostponedCall | undefined;
}

interface PostponedCall {
  readonly why: string;
  /** The term that the process followed when it called. That leader may be down, so following it does not make the call unnecessary. */
  readonly followed: Term | undefined;
}

/** After so long without a call the next one is the first again. */
const calm = seconds(10);
/** Calls that follow each other closely are put off by no more than this. */
export const longestDelay = seconds(10);

export const noCalls: Calls = { streak: 0, last: undefined, putOff: undefined };

/** The first two in a row are not put off; then it is twice `unit`, and twice as long each time, of which half is random. */
export function delayOf({ streak, last }: Calls, unit: Duration, now: Reading): Duration {
  if (last === undefined || elapsed(last, now.mono) >= calm || streak < 2) return none;
  return microseconds(shortest(longestDelay, (unit * 2 ** (streak - 1)) as Duration) * (1 - now.chance / 2));
}

/** This process calls now. */
export function called({ streak, last }: Calls, now: Reading): Calls {
  const recent = last !== undefined && elapsed(last, now.mono) < calm + longestDelay;
  return { streak: recent ? streak + 1 : 1, last: now.mono, putOff: undefined };
}
