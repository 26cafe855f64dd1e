/** The history events of mutual exclusion, common to all locks. */
import type { FencingToken, NodeId, Term } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';

export type MutexEvent =
  /**
   * The node requests the critical section. `timestamp` is the request's Lamport time, by which some algorithms order
   * requests.
   */
  | { readonly kind: 'mutex.requested'; readonly request: number; readonly timestamp: number }
  | {
      readonly kind: 'mutex.entered';
      readonly request: number;
      /** Increases when the algorithm is switched. Fencing tokens are compared within one generation. */
      readonly generation: number;
      readonly token: FencingToken | null;
      readonly waited: Duration;
    }
  | { readonly kind: 'mutex.exited'; readonly request: number; readonly held: Duration }
  /**
   * The node cannot enter until the suspected peers in `on` return. An empty list means that it is no longer blocked.
   */
  | { readonly kind: 'mutex.blocked'; readonly request: number; readonly on: readonly NodeId[] }
  /**
   * The node enters without the permission of the suspected peer `past`. Safety now depends on the failure detector.
   */
  | { readonly kind: 'mutex.skipped'; readonly request: number; readonly past: NodeId }
  /** The node's lease has expired while it is still in the critical section. */
  | { readonly kind: 'mutex.lapsed'; readonly request: number; readonly token: FencingToken }
  /** The coordinator revokes the grant of a node that has crashed, or whose lease has expired. */
  | { readonly kind: 'mutex.reclaimed'; readonly from: NodeId; readonly why: 'crashed' | 'lapsed' }
  /**
   * The token was lost when its holder crashed, and the leader has created a new token with a higher term. `instead` is
   * the term of the lost token.
   */
  | { readonly kind: 'mutex.regenerated'; readonly term: Term; readonly instead: Term | null }
  /** A message was discarded: it has an older term, is a duplicate, or belongs to a session that has ended. */
  | {
      readonly kind: 'mutex.refused';
      readonly message: string;
      readonly from: NodeId;
      readonly why: 'stale-term' | 'duplicate' | 'outdated';
    }
  /**
   * The outcome of the critical section's write: the ledger accepted it (`written`), refused it (`fenced`), or never
   * replied (`unwritten`).
   */
  | { readonly kind: 'mutex.written'; readonly request: number; readonly value: number }
  | {
      readonly kind: 'mutex.fenced';
      readonly request: number;
      readonly token: FencingToken | null;
      readonly highest: FencingToken | null;
    }
  | { readonly kind: 'mutex.unwritten'; readonly request: number };
