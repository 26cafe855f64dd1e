/** The node state that is common to all locks: the phase of its request, the leader, and the suspected peers. */
import { log } from '../../core/maths.ts';
import type { Member, NodeId, Reading, Signal, Term } from '../../core/protocol.ts';
import { excluding, including } from '../../core/sets.ts';
import { type Duration, microseconds, none } from '../../core/time.ts';
import type { Workload } from './config.ts';

export interface Contender {
  readonly member: Member;
  readonly phase: 'idle' | 'wanted' | 'held';
  /** Number of the latest request of this incarnation, from 1. Zero before the first request. */
  readonly request: number;
  /** The leader acts as coordinator, and replaces a lost token. */
  readonly leader: { readonly id: NodeId; readonly term: Term } | undefined;
  readonly suspects: ReadonlySet<NodeId>;
}

/** Updates the leader and the suspects from a signal of the election or the failure detector. */
export function applySignal(contender: Contender, signal: Signal): Contender {
  const { suspects } = contender;
  switch (signal.kind) {
    case 'leader':
      return { ...contender, leader: { id: signal.leader, term: signal.term } };
    case 'deposed':
      return { ...contender, leader: undefined };
    case 'suspected':
      return { ...contender, suspects: including(suspects, signal.peer) };
    case 'trusted':
      return { ...contender, suspects: excluding(suspects, signal.peer) };
    default:
      return contender;
  }
}

/**
 * Draws the time from an exit to the next request (exponential, by inverse transform). Undefined if the node requests
 * only on command.
 */
export function drawThinkTime({ think }: Workload, { random }: Reading): Duration | undefined {
  if (think === 'off') return undefined;
  return think === 'saturated' ? none : microseconds(-log(1 - random) * think);
}
