/**
 * The Bully algorithm (Garcia-Molina 1982, IEEE ToC C-31(1):48-59): the highest live node leads. The steps follow
 * Tanenbaum's description.
 *
 * Elections are numbered. A node joins each election at most once, and never one whose result it knows. A "busy" flag
 * would not be enough: COORDINATOR can overtake an ELECTION message, which would then restart the election.
 */

import { compareTerms, type NodeId, type Term } from '../../../core/protocol.ts';
import { encodeReason, type Reason } from '../../../core/reasons.ts';
import type { Algorithm, ElectionAction, Move, View } from '../algorithm.ts';
import type { BullyTimeouts, Message } from './messages.ts';

export interface Bully {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'bully.answer' | 'bully.coordinator';
}
export interface State {
  /** The number of the latest election that this node took part in. */
  readonly number: number;
  /** `asking` waits for an OK, and `answered` for COORDINATOR. `announced` has just sent COORDINATOR. */
  readonly phase: 'idle' | 'asking' | 'answered' | 'announced';
}

type Action = ElectionAction<Bully>;

export function bully({ answerWithin, coordinatorWithin, hasDetector }: BullyTimeouts): Algorithm<Bully> {
  /** Step 1. A node sends ELECTION to all nodes with higher ids. If there is none, it wins at once. */
  function askHigherNodes(number: number, { member }: View, reason: Reason): Move<Bully> {
    const higher = member.members.filter((id) => id > member.self);
    const started: Action = { emit: { kind: 'election.started', number, why: encodeReason(reason) } };
    if (higher.length === 0) return [{ number, phase: 'idle' }, started, { wins: number }];
    const message = { kind: 'bully.election', number } as const;
    return [
      { number, phase: 'asking' },
      started,
      ...higher.map((to): Action => ({ to, message })),
      { setTimer: 'bully.answer', after: answerWithin },
      { setTimer: 'bully.coordinator', after: coordinatorWithin },
    ];
  }

  /**
   * Step 2. A node that receives ELECTION answers OK. It then takes over with step 1, unless it has done so already.
   */
  function handleElection(s: State, from: NodeId, number: number, view: View): Move<Bully> {
    const { term, highest } = view;
    const ok: Action = { to: from, message: { kind: 'bully.ok', number, highest } };
    if (number <= s.number || (term !== undefined && term.number >= number)) return [s, ok];
    // The sender has missed the announcement that this node has just made.
    if (s.phase === 'announced' && term !== undefined)
      return [s, ok, { to: from, message: { kind: 'bully.coordinator', term } }];
    const [next, ...actions] = askHigherNodes(number, view, { kind: 'asked', peer: from });
    return [next, ok, ...actions];
  }

  /** Step 3. A node that receives OK cannot win. It waits for COORDINATOR. */
  function handleOk(s: State, number: number): Move<Bully> {
    if (s.phase !== 'asking' || number !== s.number) return [s];
    return [{ ...s, phase: 'answered' }, { clearTimer: 'bully.answer' }];
  }

  /** Step 4. A node that receives no OK in time wins. */
  function handleNoAnswer(s: State, { member, suspects }: View): Move<Bully> {
    if (s.phase !== 'asking') return [s.phase === 'announced' ? { ...s, phase: 'idle' } : s];
    // A node that still sends heartbeats is slow, not down (Stoller 1997: a failure detector replaces the timeout).
    if (hasDetector && member.members.some((id) => id > member.self && !suspects.has(id)))
      return [s, { setTimer: 'bully.answer', after: answerWithin }];
    return [{ ...s, phase: 'idle' }, { wins: s.number }];
  }

  /** Step 5. The winner sends COORDINATOR to all members, up or down. The timer ends the phase `announced`. */
  function announce(s: State, term: Term, { member }: View): Move<Bully> {
    const others = member.members.filter((id) => id !== member.self);
    const sends = others.map((to): Action => ({ to, message: { kind: 'bully.coordinator', term } }));
    return [{ ...s, phase: 'announced' }, ...sends, { setTimer: 'bully.answer', after: answerWithin }];
  }

  /** Step 6. A node that receives COORDINATOR follows its sender, unless the claim is stale or the sender is lower. */
  function handleCoordinator(s: State, claimed: Term, { leader, term }: View): Move<Bully> {
    const isKnown = leader !== undefined && term !== undefined && compareTerms(term, claimed) === 0;
    return isKnown ? endElection(s) : [s, { claims: claimed, by: 'bully.coordinator' }];
  }

  /** Step 7. If no COORDINATOR arrives in time, the higher node has crashed too. The node starts again at step 1. */
  function handleNoCoordinator(s: State, { leader }: View): Move<Bully> {
    const isWaiting = s.phase === 'answered' || (s.phase === 'idle' && leader === undefined);
    return isWaiting ? [{ ...s, phase: 'idle' }, { startAgain: { kind: 'no-coordinator' } }] : [s];
  }

  return {
    initial: { number: 0, phase: 'idle' },
    isBusy: ({ phase }) => phase === 'asking' || phase === 'answered',
    startElection: (s, view, reason) => askHigherNodes(Math.max(view.highest, s.number) + 1, view, reason),
    receive(s, from, message, view) {
      if (message.kind === 'bully.election') return handleElection(s, from, message.number, view);
      if (message.kind === 'bully.ok') return handleOk(s, message.number);
      return handleCoordinator(s, message.term, view);
    },
    expire: (s, timer, view) => (timer === 'bully.answer' ? handleNoAnswer(s, view) : handleNoCoordinator(s, view)),
    announce,
    endElection,
  };
}

const endElection = (s: State): Move<Bully> => [
  { ...s, phase: 'idle' },
  { clearTimer: 'bully.answer' },
  { clearTimer: 'bully.coordinator' },
];
