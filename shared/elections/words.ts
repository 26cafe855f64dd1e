/** The words of an election, whichever algorithm it is held by: what a process remembers, hears and says. */
import type { ElectionEvent } from '../detector/events.ts';
import type { Beat, BeatAck } from '../detector/messages.ts';
import type { NodeId, Term } from '../protocol.ts';
import type { Due } from './due.ts';
import type { ElectionMessage, ElectionTimer, Progress } from './index.ts';
import type { Calls } from './may-call.ts';
import type { Context } from './variant.ts';

/** The words of whichever algorithm is configured. */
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
  readonly calls: Calls;
  readonly due: Due<ElectionTimer>;
  /** The leadership that this process had when it stood still, until it knows whether others have elected somebody meanwhile. */
  readonly interrupted: Term | undefined;
  /** Peers who were neither heard since this process started, nor are suspected: they may be starting as well. */
  readonly awaited: ReadonlySet<NodeId>;
}
