/**
 * Makes a member that returns to a running cluster wait with its election until the running members hear it. On a busy
 * machine its connections open seconds apart. If it won at once, a member that missed COORDINATOR would start a second
 * election.
 *
 * A heartbeat lists the members that its sender suspects. So it tells whether the sender hears this member, and which
 * members are down and need not be awaited.
 */
import type { Heartbeat } from '../../shared/algorithms/failure-detector/messages.ts';
import { type Input, type Member, type NodeId, peers } from '../../shared/core/protocol.ts';
import { type Duration, later, type MonoTime } from '../../shared/core/time.ts';
import { electionDescriptorOf, type Node } from '../../shared/runtime/node/node.ts';

export class RejoinWait {
  readonly #self: NodeId;
  readonly #patience: Duration;
  readonly #awaited: Set<NodeId>;
  #deadline: MonoTime | undefined;
  #lastHiddenClaim = Number.NEGATIVE_INFINITY;

  /** The wait ends if no further member answers for `patience`. */
  constructor(member: Member, patience: Duration) {
    this.#self = member.self;
    this.#patience = patience;
    this.#awaited = new Set(peers(member));
  }

  /** After the wait, the leader's next claim starts the election. That records the true reason: the leader is lower. */
  mustListen(now: MonoTime, listen: Duration): boolean {
    return this.#isWaiting(now) || now < this.#lastHiddenClaim + listen;
  }

  #isWaiting(now: MonoTime): boolean {
    return this.#awaited.size > 0 && (this.#deadline === undefined || now < this.#deadline);
  }

  /** Returns the input to handle. During the wait, a heartbeat loses a claim that this member would challenge. */
  filter(state: Node['state'], input: Input<Node>, now: MonoTime): Input<Node> {
    if (!this.#isWaiting(now) || state.role !== 'member') return input;
    if (state.election.leadership.term !== undefined || electionDescriptorOf(state.setup.election, 'classic').anyLeads)
      this.#awaited.clear();
    if (input.kind !== 'message' || input.message.kind !== 'heartbeat.beat') return input;
    const { from, message } = input;
    this.#record(from, message, now);
    if (!this.#isWaiting(now) || message.term === null || message.leader !== from || from > this.#self) return input;
    this.#lastHiddenClaim = now;
    return { ...input, message: { ...message, term: null, highest: message.term.number } };
  }

  #record(from: NodeId, { suspects = [] }: Heartbeat, now: MonoTime): void {
    for (const id of suspects) this.#awaited.delete(id);
    const hasAnswered = !suspects.includes(this.#self) && this.#awaited.delete(from);
    if (hasAnswered || this.#deadline === undefined) this.#deadline = later(now, this.#patience);
  }
}
