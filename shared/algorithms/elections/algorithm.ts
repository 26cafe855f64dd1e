/**
 * The interface of an election algorithm: pure functions from a state to the next state and a list of actions.
 *
 * An algorithm does not deal with clocks, disks or leases. It reads the current leader and the suspected nodes from a
 * view, and reports its result with the actions `elects`, `wins` and `claims`. `shared/algorithms/elections/variant.ts` applies
 * them.
 */

import type { NodeId, Term } from '../../core/protocol.ts';
import type { Reason } from '../../core/reasons.ts';
import type { Duration } from '../../core/time.ts';
import type { ElectionEvent } from '../failure-detector/events.ts';
import type { Leadership } from '../failure-detector/leadership.ts';

/** The state, message and timer types of one algorithm. */
export interface AlgorithmTypes {
  readonly state: unknown;
  readonly message: { readonly kind: string };
  readonly timer: string;
}

/** The leader and the suspected nodes, as this node sees them. An algorithm only reads the view. */
export type View = Leadership;

/** An action of an algorithm. The first four are the same as the effects of a lock. The others report a result. */
export type ElectionAction<W extends AlgorithmTypes> =
  | { readonly to: NodeId; readonly message: W['message'] }
  | { readonly setTimer: W['timer']; readonly after: Duration }
  | { readonly clearTimer: W['timer'] }
  | { readonly emit: ElectionEvent }
  /**
   * This node has won the election with this number. In classic mode it becomes leader at once; in safe mode it first
   * needs a majority of votes.
   */
  | { readonly wins: number }
  /** The election has named the leader of this term, which may be this node. This node now follows that leader. */
  | { readonly elects: Term }
  /**
   * Another node claims to lead in this term; `by` is the kind of its message. The claim may be stale, or the other
   * node may not know that this node is up.
   */
  | { readonly claims: Term; readonly by: string }
  /** The election failed, so this node should start another. The value is the reason. */
  | { readonly startAgain: Reason };

/** The result of one step: the next state, followed by the actions. */
export type Move<W extends AlgorithmTypes, A = ElectionAction<W>> = readonly [W['state'], ...(readonly A[])];

export interface Algorithm<W extends AlgorithmTypes, A = ElectionAction<W>> {
  readonly initial: W['state'];
  /** Whether this node is waiting for something in a running election. */
  isBusy(state: W['state']): boolean;
  /** Starts an election. `reason` is for the history. `random` is a new random number from 0 to 1. */
  startElection(state: W['state'], view: View, reason: Reason, random: number): Move<W, A>;
  receive(state: W['state'], from: NodeId, message: W['message'], view: View): Move<W, A>;
  expire(state: W['state'], timer: W['timer'], view: View): Move<W, A>;
  /**
   * Handles a message that could not be delivered. Only messages forwarded around a ring are returned to their sender.
   */
  undelivered?(state: W['state'], to: NodeId, message: W['message'], view: View): Move<W, A>;
  /** Called when the failure detector starts to suspect `peer`. */
  suspect?(state: W['state'], peer: NodeId, view: View): Move<W, A>;
  /** Ends all waiting, because a leader is known or this node was paused. */
  endElection(state: W['state']): Move<W, A>;
  /** Announces that this node leads in `term`. Required if the algorithm uses the action `wins`. */
  announce?(state: W['state'], term: Term, view: View): Move<W, A>;
  /**
   * Called when this node learns of a second leader, whose term is newer than that of its own leader. Without this
   * method, the node follows the newer leader.
   */
  rival?(state: W['state'], view: View): Move<W, A>;
}
