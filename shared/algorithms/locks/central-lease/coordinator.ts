/** The coordinator's grant queue: one lease at a time, in the order in which requests arrived. */
import type { NodeId } from '../../../core/protocol.ts';
import type { LockEffect } from '../lock.ts';
import type { Message } from './messages.ts';
import { type LeaseTiming, leaseTimeout, type Next, type State, type Timer } from './types.ts';

/**
 * Sends a grant or a renewal. In both cases the coordinator takes the lock back after the lease duration plus
 * `leaseMargin`, counted from now.
 */
export const sendGrant = (timing: LeaseTiming, s: State, to: NodeId): Next => [
  s,
  { setTimer: 'central-lease.reclaim', after: leaseTimeout(timing) },
  { to, message: { kind: 'central-lease.grant', count: s.count } },
];

export function grantNext(timing: LeaseTiming, s: State): Next {
  const [holder, ...queue] = s.queue;
  return s.holder !== undefined || holder === undefined
    ? [s]
    : sendGrant(timing, { ...s, holder, queue, count: s.count + 1 }, holder);
}

export function releaseLease(timing: LeaseTiming, s: State, node: NodeId, why?: 'crashed' | 'lapsed'): Next {
  const queue = why === 'lapsed' ? s.queue : s.queue.filter((id) => id !== node);
  if (s.holder !== node) return grantNext(timing, { ...s, queue });
  const [next, ...effects] = grantNext(timing, { ...s, holder: undefined, queue });
  const events: readonly LockEffect<Message, Timer>[] =
    why === undefined ? [] : [{ emit: { kind: 'mutex.reclaimed', from: node, why } }];
  return [next, { clearTimer: 'central-lease.reclaim' }, ...events, ...effects];
}
