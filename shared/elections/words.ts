/** The state, message, timer and event types of the election protocol, for any algorithm. */
import type { ElectionEvent } from '../detector/events.ts';
import type { Beat, BeatAck } from '../detector/messages.ts';
import type { NodeId, Term } from '../protocol.ts';
import type { Due } from './due.ts';
import type { ElectionMessage, ElectionTimer, Progress } from './index.ts';
import type { Calls } from './may-call.ts';
import type { Context } from './variant.ts';

/** The types of the configured algorithm. */
export interface AnyElection {
  readonly state: Progress;
  readonly message: ElectionMessage;
  readonly timer: ElectionTimer;
}
export interface Election {
  readonly state: ElectionState;
  readonly message: ElectionMessage | Beat | BeatAck;
  readonly timer: ElectionTimer | 'election.listen' | 'election.retry';
  readonly command: { readonly kind: 'election.call' };
  readonly event: ElectionEvent;
}

export interface ElectionState extends Context<AnyElection> {
  readonly backoff: Calls;
  readonly due: Due<ElectionTimer>;
  /** The term in which this node led before a pause. Set until it knows whether another leader was elected meanwhile. */
  readonly interrupted: Term | undefined;
  /** Peers that have sent nothing since this node started and are not yet suspected. They may still be starting. */
  readonly awaited: ReadonlySet<NodeId>;
}
