/**
 * The ring election of Chang and Roberts 1979 (CACM 22(5):281-283). Each candidate's id travels around the ring in one
 * direction. A higher node discards it and sends its own id. The node that receives its own id becomes leader, and
 * ELECTED travels around once.
 *
 * That is enough on FIFO links. On other links a late ELECTION could restart a finished election, so elections are
 * numbered and messages of a finished election are discarded.
 */

import { encodeReason, type Reason } from '../../../core/reasons.ts';
import type { Duration } from '../../../core/time.ts';
import { ownTerm } from '../../failure-detector/leadership.ts';
import type { View } from '../algorithm.ts';
import type { HopsTimeout, RingAlgorithm, RingMove } from '../on-ring.ts';
import type { Message } from './messages.ts';

export interface ChangRoberts {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'chang-roberts.lap';
}
export interface State {
  /** The number of the latest election that this node took part in. */
  readonly number: number;
  /** Whether this node is waiting for its own id to return. */
  readonly isCandidate: boolean;
}

/** `lapWithin` returns how long a candidate waits for its own id, given the number of members. */
export function changRoberts(
  lapWithin: (members: number) => Duration,
  hopsWithin: HopsTimeout,
): RingAlgorithm<ChangRoberts> {
  function becomeCandidate(number: number, view: View, reason: Reason): RingMove<ChangRoberts> {
    const { self: candidate, incarnation, members } = view.member;
    const after = hopsWithin(view, members.length) ?? lapWithin(members.length);
    const started = { emit: { kind: 'election.started', number, why: encodeReason(reason) } } as const;
    const own: Message = { kind: 'chang-roberts.election', candidate, incarnation, number, hops: 0 };
    return [{ number, isCandidate: true }, started, { setTimer: 'chang-roberts.lap', after }, { forward: own }];
  }

  /** Called when this node receives its own id. */
  function win(s: State, number: number, view: View): RingMove<ChangRoberts> {
    const term = ownTerm(view, number);
    return [s, { elects: term }, { forward: { kind: 'chang-roberts.elected', term, hops: 0 } }];
  }

  return {
    initial: { number: 0, isCandidate: false },
    isBusy: ({ isCandidate }) => isCandidate,
    startElection: (s, view, reason) => becomeCandidate(Math.max(view.highest, s.number) + 1, view, reason),

    receive(s, from, message, view) {
      const { self, incarnation } = view.member;
      if (message.kind === 'chang-roberts.elected')
        return message.term.node === self ? [s] : [s, { claims: message.term, by: message.kind }, { forward: message }];
      const { candidate, number } = message;
      if (view.term !== undefined && view.term.number >= number) return [s];
      if (candidate === self) return message.incarnation === incarnation && s.isCandidate ? win(s, number, view) : [s];
      if (candidate > self) return [{ ...s, number: Math.max(s.number, number) }, { forward: message }];
      return s.number >= number
        ? [s]
        : becomeCandidate(number, view, { kind: 'lower-candidate', peer: from, candidate });
    },

    expire: (s, timer) =>
      s.isCandidate
        ? [{ ...s, isCandidate: false }, { clearTimer: timer }, { startAgain: { kind: 'no-winner' } }]
        : [s],
    endElection: (s) => [{ ...s, isCandidate: false }, { clearTimer: 'chang-roberts.lap' }],
  };
}
