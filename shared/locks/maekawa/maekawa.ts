/**
 * Maekawa (1985, ACM TOCS 3(2):145-159) with Sanders' correction (1987): a process asks not everyone, but a quorum, any two of which have
 * a member in common. Each member is an arbiter with one grant to give (`arbiter.ts`). With K in a quorum, oneself among them, that takes
 * 3(K - 1) messages alone, and up to 5(K - 1) in a crowd.
 */
import type { NodeId } from '../../protocol.ts';
import { excluding, including, type Lock, type Move, nobody, type Send, type Stamp } from '../lock.ts';
import { type Arbiter, type ArbiterMove, claimed, free, released, requested, yielded } from './arbiter.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly self: NodeId;
  readonly quorum: readonly NodeId[];
  /** From requesting to releasing. */
  readonly own: Stamp | undefined;
  readonly granted: ReadonlySet<NodeId>;
  /** Arbiters that said FAILED, or got their grant back: while there is one, the process cannot enter soon. */
  readonly failed: ReadonlySet<NodeId>;
  /** Arbiters that want their grant back, if it can be spared. */
  readonly inquired: ReadonlySet<NodeId>;
  readonly arbiter: Arbiter;
}

const content = { own: undefined, granted: nobody, failed: nobody, inquired: nobody };
const ask = (to: NodeId, { time }: Stamp, inside = false): Send<Message> => ({ to, message: { kind: 'maekawa.request', time, inside } });
const asArbiter = (s: State, [arbiter, ...sends]: ArbiterMove): Move<State, Message> => [{ ...s, arbiter }, ...sends];

/** Gives back what arbiters want back, unless it may yet be enough to enter with. */
function spare(s: State): Move<State, Message> {
  if (s.failed.size === 0 || s.inquired.size === 0) return [s];
  const granted = new Set([...s.granted].filter((id) => !s.inquired.has(id)));
  const left = { ...s, granted, failed: new Set([...s.failed, ...s.inquired]), inquired: nobody };
  return [left, ...[...s.inquired].map((to) => ({ to, message: { kind: 'maekawa.yield' } }) as const)];
}

export const maekawa = (quorumOf: (self: NodeId, others: readonly NodeId[]) => readonly NodeId[], yields: boolean): Lock<State, Message> => ({
  init: (self, others) => ({ ...content, self, quorum: quorumOf(self, others), arbiter: free }),

  request(s, time) {
    const own = { time, node: s.self };
    return [{ ...s, ...content, own }, ...s.quorum.map((to) => ask(to, own))];
  },

  receive(s, from, message, { phase }) {
    switch (message.kind) {
      case 'maekawa.request': {
        const stamp = { time: message.time, node: from };
        return asArbiter(s, message.inside ? claimed(s.arbiter, stamp) : requested(s.arbiter, stamp, yields));
      }
      case 'maekawa.yield':
        return asArbiter(s, yielded(s.arbiter, from));
      case 'maekawa.release':
        return asArbiter(s, released(s.arbiter, from));
      case 'maekawa.grant':
        return [{ ...s, granted: including(s.granted, from), failed: excluding(s.failed, from) }];
      case 'maekawa.failed':
        return spare({ ...s, failed: including(s.failed, from) });
      default:
        // It may have crossed the release.
        return phase === 'wanted' && s.granted.has(from) ? spare({ ...s, inquired: including(s.inquired, from) }) : [s];
    }
  },

  release: (s) => [{ ...s, ...content }, ...s.quorum.map((to) => ({ to, message: { kind: 'maekawa.release' } }) as const)],

  awaits: (s) => (s.own === undefined ? [] : s.quorum.filter((id) => !s.granted.has(id))),

  // Beside the paper: an earlier start has neither asked nor granted anything that counts.
  met(s, peer, _, { phase }) {
    const [forgotten, ...sends] = asArbiter(s, released(s.arbiter, peer));
    if (s.own === undefined || !s.quorum.includes(peer)) return [forgotten, ...sends];
    if (phase === 'held') return [forgotten, ...sends, ask(peer, s.own, true)];
    const unheard = { granted: excluding(s.granted, peer), failed: excluding(s.failed, peer), inquired: excluding(s.inquired, peer) };
    return [{ ...forgotten, ...unheard }, ...sends, ask(peer, s.own)];
  },
});
