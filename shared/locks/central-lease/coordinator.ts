/** The coordinator's grant queue: one lease at a time, in the order in which requests arrived. */
import type { NodeId } from '../../protocol.ts';
import type { LockEffect } from '../lock.ts';
import type { Message } from './messages.ts';
import { type Lengths, longest, type Next, type State, type Timer } from './words.ts';

/** From now on the coordinator waits L and the margin, whether this is a first grant or a renewal. */
export const grant = (lengths: Lengths, s: State, to: NodeId): Next => [
  s,
  { set: 'central-lease.reclaim', after: longest(lengths) },
  { to, message: { kind: 'central-lease.grant', count: s.count } },
];

export function serve(lengths: Lengths, s: State): Next {
  const [holder, ...queue] = s.queue;
  return s.holder !== undefined || holder === undefined ? [s] : grant(lengths, { ...s, holder, queue, count: s.count + 1 }, holder);
}

export function freed(lengths: Lengths, s: State, node: NodeId, why?: 'crashed' | 'lapsed'): Next {
  const queue = why === 'lapsed' ? s.queue : s.queue.filter((id) => id !== node);
  if (s.holder !== node) return serve(lengths, { ...s, queue });
  const [next, ...effects] = serve(lengths, { ...s, holder: undefined, queue });
  const told: readonly LockEffect<Message, Timer>[] = why === undefined ? [] : [{ tell: { kind: 'mutex.reclaimed', from: node, why } }];
  return [next, { clear: 'central-lease.reclaim' }, ...told, ...effects];
}
