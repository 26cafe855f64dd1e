/**
 * The ring election with a list (Tanenbaum's form, after Le Lann 1977, IFIP 155-160). ELECTION travels around the ring
 * once, and each live node appends its id. The initiator then picks the highest id as leader and sends COORDINATOR
 * around once. Several initiators may run at the same time; each list names the same leader.
 *
 * Each node raises the election number above every term that it knows, so the winner's term is newer than any term that
 * these nodes followed before.
 */

import type { NodeId, Term } from '../../../core/protocol.ts';
import { encodeReason, type Reason } from '../../../core/reasons.ts';
import type { Duration } from '../../../core/time.ts';
import { isStale } from '../../failure-detector/leadership.ts';
import type { View } from '../algorithm.ts';
import type { RingAlgorithm, RingMove } from '../on-ring.ts';
import type { Message, RingElectionMessage } from './messages.ts';

export interface Ring {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'ring.lap';
}
export interface State {
  readonly attempt: number;
  /**
   * Set while this node's ELECTION is travelling. `since` is the term that the node followed when it sent the message.
   */
  readonly gathering: { readonly since: Term | undefined } | undefined;
}

/** Step 1. The initiator sends ELECTION to its successor, with a list that has only its own id. */
function startList({ attempt: last }: State, view: View, reason: Reason, lap: Duration): RingMove<Ring> {
  const { self, incarnation } = view.member;
  const attempt = last + 1;
  const number = view.highest + 1;
  const list: Message = {
    kind: 'ring.election',
    initiator: self,
    attempt,
    number,
    list: [self],
    incarnations: [incarnation],
    hops: 0,
  };
  const started = { emit: { kind: 'election.started', number, why: encodeReason(reason) } } as const;
  return [
    { attempt, gathering: { since: view.term } },
    started,
    { setTimer: 'ring.lap', after: lap },
    { forward: list },
  ];
}

/** Step 2. Each other node appends its id, and passes ELECTION on. `on-ring.ts` skips a successor that does not answer. */
function joinList(s: State, message: RingElectionMessage, view: View): RingMove<Ring> {
  const { self, incarnation } = view.member;
  const { list, incarnations } = message;
  if (list.includes(self)) return [s, { forward: message }];
  const number = Math.max(message.number, view.highest + 1);
  return [s, { forward: { ...message, number, list: [...list, self], incarnations: [...incarnations, incarnation] } }];
}

/** Step 3. When its list returns, the initiator takes the highest id as leader, and sends COORDINATOR around. */
function electHighest(
  s: State,
  { list, incarnations, attempt, number }: RingElectionMessage,
  view: View,
): RingMove<Ring> {
  const { self, incarnation } = view.member;
  if (s.gathering === undefined || attempt !== s.attempt || incarnations[0] !== incarnation) return [s];
  const node = Math.max(...list) as NodeId;
  const leaderIncarnation = incarnations[list.indexOf(node)];
  if (leaderIncarnation === undefined) return [s];
  const named: Term = { number, node, incarnation: leaderIncarnation };
  // Another node may have announced a leader after the list passed that node. The new term must then get a higher
  // number.
  const term = isStale(view, named) ? { ...named, number: view.highest + 1 } : named;
  const outcome: Message = { kind: 'ring.coordinator', initiator: self, incarnation, attempt, term, list, hops: 0 };
  return [{ ...s, gathering: undefined }, { clearTimer: 'ring.lap' }, { elects: term }, { forward: outcome }];
}

/** Step 4. Each other node follows that leader, and passes COORDINATOR on. The initiator removes it from the ring. */
function handleCoordinator(s: State, message: Exclude<Message, RingElectionMessage>, view: View): RingMove<Ring> {
  if (message.initiator === view.member.self) return [s];
  return [s, { claims: message.term, by: message.kind }, { forward: message }];
}

/** Step 5. If its list does not return in time, the initiator starts again at step 1. */
function handleTimeout({ attempt, gathering }: State, timer: Ring['timer'], { term, leader }: View): RingMove<Ring> {
  // No leader was elected while the list was travelling, or the elected leader has been lost again.
  const isUnsettled = gathering !== undefined && (gathering.since === term || leader === undefined);
  return [
    { attempt, gathering: undefined },
    { clearTimer: timer },
    ...(isUnsettled ? [{ startAgain: { kind: 'ring-timeout' } } as const] : []),
  ];
}

/** `lapWithin` returns how long an initiator waits for its list, given the number of members. */
export const ring = (lapWithin: (members: number) => Duration): RingAlgorithm<Ring> => ({
  initial: { attempt: 0, gathering: undefined },
  isBusy: ({ gathering }) => gathering !== undefined,
  startElection: (s, view, reason) => startList(s, view, reason, lapWithin(view.member.members.length)),
  receive(s, _from, message, view) {
    if (message.kind === 'ring.coordinator') return handleCoordinator(s, message, view);
    return message.initiator === view.member.self ? electHighest(s, message, view) : joinList(s, message, view);
  },
  expire: handleTimeout,
  // An initiator still waits for its own list, because every initiator announces the result.
  endElection: (s) => [s],
});
