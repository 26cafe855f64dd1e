/**
 * The central lock of the textbooks (van Steen and Tanenbaum, "Distributed Systems", section "A centralized algorithm"): a process that wants to
 * enter asks the coordinator, which lets in one process at a time, in the order of arrival. Three messages an entry, none where the
 * coordinator itself enters.
 */
import type { NodeId } from '../../protocol.ts';
import { excluding, including, type Lock, type LockEffect, type Move, nobody } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly coordinator: NodeId;
  readonly granted: boolean;
  /** Of the coordinator: who waits, and who is inside. That may be several where two coordinators have let one in before. */
  readonly inside: ReadonlySet<NodeId>;
  readonly queue: readonly NodeId[];
}

const ask = ({ coordinator: to }: State, inside: boolean): LockEffect<Message> => ({ to, message: { kind: 'central.request', inside } });

/** Grants the first in the queue, once nobody is inside. */
function serve(s: State): Move<State, Message> {
  const [first, ...queue] = s.queue;
  if (s.inside.size > 0 || first === undefined) return [s];
  return [
    { ...s, inside: including(s.inside, first), queue },
    { to: first, message: { kind: 'central.grant' } },
  ];
}

/** The process has left; or it is gone, and all that it asked for. */
const freed = (s: State, node: NodeId): Move<State, Message> =>
  serve({ ...s, inside: excluding(s.inside, node), queue: s.queue.filter((id) => id !== node) });

const reclaimed = (s: State, from: NodeId): Move<State, Message> => {
  const [next, ...effects] = freed(s, from);
  return s.inside.has(from) ? [next, { tell: { kind: 'mutex.reclaimed', from, why: 'crashed' } }, ...effects] : [next, ...effects];
};

export const central: Lock<State, Message> = {
  init: (_, __, coordinator) => ({ coordinator, granted: false, inside: nobody, queue: [] }),

  request: (s) => [s, ask(s, false)],

  receive(s, from, message) {
    switch (message.kind) {
      case 'central.request':
        // Beside the textbook: a process that an earlier coordinator let in says that it is inside.
        return message.inside ? [{ ...s, inside: including(s.inside, from) }] : serve({ ...s, queue: [...new Set(s.queue).add(from)] });
      case 'central.grant':
        return [{ ...s, granted: true }];
      default:
        return freed(s, from);
    }
  },

  release: (s) => [
    { ...s, granted: false },
    { to: s.coordinator, message: { kind: 'central.release' } },
  ],

  awaits: (s) => (s.granted ? [] : [s.coordinator]),

  // Beside the textbook: what an earlier start asked is void, and a coordinator that is new has not heard what is asked.
  met(s, peer, _, { phase }) {
    const [next, ...effects] = reclaimed(s, peer);
    return peer === s.coordinator && phase !== 'idle' ? [next, ...effects, ask(s, phase === 'held')] : [next, ...effects];
  },

  // Where a suspicion is taken for a crash.
  crashed: reclaimed,
};
