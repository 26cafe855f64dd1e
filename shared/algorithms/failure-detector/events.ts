/**
 * The events that all election algorithms emit, so that one checker, one printed log and one web UI work for every
 * algorithm. Every election ends in `election.elected`, from which the other parts of a node learn the leader.
 */
import type { NodeId, Term } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';

/** This node now follows `leader`, which is the node itself if it won. */
export interface Elected {
  readonly kind: 'election.elected';
  readonly leader: NodeId;
  readonly term: Term;
}

/**
 * A device has stopped following the leader of `term`, because the members answer only with older terms. See
 * `shared/algorithms/failure-detector/discovery.ts`.
 */
export interface Forgotten {
  readonly kind: 'election.forgotten';
  readonly term: Term;
}

export type ElectionEvent =
  | Elected
  /** This node starts an election, or joins one that another node started. */
  | { readonly kind: 'election.started'; readonly number: number; readonly why: string }
  /** This node is no longer the leader. */
  | { readonly kind: 'election.stepped-down'; readonly term: Term; readonly why: string }
  /** This node rejected a claim or command whose term is older than the newest that it has seen. */
  | { readonly kind: 'election.stale'; readonly from: NodeId; readonly message: string; readonly term: Term }
  /** A ring message skipped the unreachable node `past`. */
  | { readonly kind: 'election.skipped'; readonly past: NodeId }
  /** A ring message was dropped, because the node that should have removed it from the ring has crashed. */
  | { readonly kind: 'election.orphan'; readonly hops: number }
  /**
   * In safe mode (Bully with majority votes): this node voted for `term`, and will vote for no other node until this
   * vote expires.
   */
  | { readonly kind: 'election.granted'; readonly term: Term }
  | { readonly kind: 'election.refused'; readonly term: Term; readonly why: string }
  /** This node, the leader of `term`, holds a lease from a majority. `lasts` is the remaining duration of the lease. */
  | { readonly kind: 'election.lease'; readonly term: Term; readonly lasts: Duration };
