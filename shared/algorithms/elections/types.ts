/** The state, message, timer and event types of the election protocol, for any algorithm. */

import type { NodeId, Term } from '../../core/protocol.ts';
import type { ElectionEvent } from '../failure-detector/events.ts';
import type { Heartbeat, HeartbeatAck } from '../failure-detector/messages.ts';
import type { ElectionBackoff } from './backoff.ts';
import type { Deadlines } from './deadlines.ts';
import type { AlgorithmState, ElectionMessage, ElectionTimer } from './index.ts';
import type { Context } from './variant.ts';

/** The types of the configured algorithm. */
export interface AnyElection {
  readonly state: AlgorithmState;
  readonly message: ElectionMessage;
  readonly timer: ElectionTimer;
}
export interface Election {
  readonly state: ElectionState;
  readonly message: ElectionMessage | Heartbeat | HeartbeatAck;
  readonly timer: ElectionTimer | 'election.listen' | 'election.retry';
  readonly command: { readonly kind: 'election.call' };
  readonly event: ElectionEvent;
}

export interface ElectionState extends Context<AnyElection> {
  readonly backoff: ElectionBackoff;
  readonly due: Deadlines<ElectionTimer>;
  /**
   * The term in which this node led before a pause. It stays set until the node knows whether another leader was
   * elected meanwhile.
   */
  readonly interrupted: Term | undefined;
  /** Peers that have sent nothing since this node started and are not yet suspected. They may still be starting. */
  readonly awaited: ReadonlySet<NodeId>;
  /**
   * With manual elections: this node is the highest member, has restarted, and knows of no election so far. If there
   * was none, it leads again without one.
   */
  readonly isAppointmentOpen?: boolean;
}
