/** The coordinator's grant queue: one lease at a time, in the order in which requests arrived. */
import type { NodeId } from '../../protocol.ts';
import type { LockEffect } from '../lock.ts';
import type { Message } from './messages.ts';
import { type Lengths, longest, type Next, type State, type Timer } from './words.ts';

/** Sends a grant or a renewal. In both cases the coordinator waits for the lease duration plus the margin from now. */
export const grant = (timing: Lengths, s: State, to: NodeId): Next => [
  s,
  { set: 'central-lease.reclaim', after: longest(timing) },
  { to, message: { kind: 'central-lease.grant', count: s.count } },
];

export function serve(timing: Lengths, s: State): Next {
  const [holder, ...queue] = s.queue;
  return s.holder !== undefined || holder === undefined ? [s] : grant(timing, { ...s, holder, queue, count: s.count + 1 }, holder);
}

export function freed(timing: Lengths, s: State, node: NodeId, why?: 'crashed' | 'lapsed'): Next {
  const queue = why === 'lapsed' ? s.queue : s.queue.filter((id) => id !== node);
  if (s.holder !== node) return serve(timing, { ...s, queue });
  const [next, ...effects] = serve(timing, { ...s, holder: undefined, queue });
  const events: readonly LockEffect<Message, Timer>[] = why === undefined ? [] : [{ emit: { kind: 'mutex.reclaimed', from: node, why } }];
  return [next, { clear: 'central-lease.reclaim' }, ...events, ...effects];
}
