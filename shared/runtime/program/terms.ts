/**
 * Creates terms for an election that a user's program runs. The clock and the lock need terms, but a program only names
 * leaders. So each node makes a term for the leader that its program names, and heartbeats bring the nodes to the same
 * term. A heartbeat never changes whom a node follows.
 */
import {
  acceptLeader,
  isLeader,
  isStale,
  type Leadership,
  type LeadershipStep,
  raiseHighest,
  stepDown,
} from '../../algorithms/failure-detector/leadership.ts';
import type { Heartbeat } from '../../algorithms/failure-detector/messages.ts';
import { compareTerms, type Incarnation, incarnation, type NodeId, type Term } from '../../core/protocol.ts';

/** What one node knows about its peers' terms. */
export class PeerTerms {
  readonly #incarnations = new Map<NodeId, Incarnation>();
  /** The term of each peer that claimed to be the leader in its latest heartbeat. */
  readonly #claims = new Map<NodeId, Term>();

  recordIncarnation(peer: NodeId, start: Incarnation): void {
    this.#incarnations.set(peer, start);
  }

  /** Follows the leader that the program has named. */
  follow(leadership: Leadership, leader: NodeId | undefined): LeadershipStep {
    if (leader === leadership.leader) return { leadership, effects: [] };
    if (leader === undefined)
      return isLeader(leadership)
        ? stepDown(leadership, { kind: 'program-resigned' })
        : { leadership: { ...leadership, leader }, effects: [] };
    const { member, highest } = leadership;
    const start = leader === member.self ? member.incarnation : (this.#incarnations.get(leader) ?? incarnation(0));
    const claim = this.#claims.get(leader);
    const isClaimCurrent = claim?.incarnation === start && !isStale(leadership, claim);
    return acceptLeader(leadership, isClaimCurrent ? claim : { number: highest + 1, node: leader, incarnation: start });
  }

  /**
   * A follower adopts its leader's newer term. If a follower has made a term with a higher number for its leader, the
   * leader adopts that number.
   */
  handleHeartbeat(before: Leadership, from: NodeId, { leader, term }: Heartbeat): LeadershipStep {
    if (leader === from && term?.node === from) this.#claims.set(from, term);
    else this.#claims.delete(from);
    if (term === null) return { leadership: before, effects: [] };
    const leadership = raiseHighest(before, term.number);
    const own = leadership.term;
    if (own === undefined || leader !== leadership.leader || term.node !== leader || compareTerms(term, own) <= 0)
      return { leadership, effects: [] };
    if (leader === from) return acceptLeader(leadership, term);
    return isLeader(leadership) && term.number > own.number
      ? acceptLeader(leadership, { ...own, number: term.number })
      : { leadership, effects: [] };
  }
}
