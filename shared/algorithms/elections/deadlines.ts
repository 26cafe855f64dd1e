/** The deadlines of an election's timers. A timer that fires late shows that this node was paused. */

import type { Effect, ProtocolTypes, Reading } from '../../core/protocol.ts';
import { withEntry } from '../../core/sets.ts';
import { elapsed, later, type MonoTime } from '../../core/time.ts';
import { maxTimerLateness } from '../failure-detector/stalls.ts';

export type Deadlines<T extends string> = ReadonlyMap<T, MonoTime>;

export function recordDeadlines<W extends ProtocolTypes>(
  due: Deadlines<W['timer']>,
  effects: readonly Effect<W>[],
  now: Reading,
): Deadlines<W['timer']> {
  let next = due;
  for (const effect of effects)
    if (effect.kind === 'set-timer') next = withEntry(next, effect.timer, later(now.mono, effect.after));
  return next;
}

export function isLate<T extends string>(due: Deadlines<T>, timer: T, now: Reading): boolean {
  const at = due.get(timer);
  return at !== undefined && elapsed(at, now.mono) > maxTimerLateness;
}

/** Removes a timer's deadline, so that the timer is not treated as late when it fires again. */
export const removeDeadline = <T extends string>(due: Deadlines<T>, timer: T): Deadlines<T> =>
  new Map([...due].filter(([other]) => other !== timer));
