/**
 * Chang and Roberts 1979 (CACM 22(5):281-283): each candidate's id travels round the ring in one direction, a higher process swallows it
 * and sends its own, and the process that sees its own id come home leads. ELECTED then goes round once.
 *
 * On links that deliver in order that is all. Where they do not, an ELECTION that is late could start a finished election anew, so
 * elections are numbered, and a message of one that is decided is swallowed.
 */
import { ownTerm } from '../../detector/leadership.ts';
import type { Duration } from '../../time.ts';
import type { View } from '../algorithm.ts';
import type { RingAlgorithm, RingMove } from '../on-ring.ts';
import type { Message } from './messages.ts';

export interface ChangRoberts {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'chang-roberts.lap';
}
export interface State {
  /** The highest number of an election that this process takes or took part in. */
  readonly number: number;
  /** Whether its own id is on its way, as far as it knows. */
  readonly isCandidate: boolean;
}

/** `lapWithin`: for how long its own id is waited for among so many. */
export function changRoberts(lapWithin: (members: number) => Duration): RingAlgorithm<ChangRoberts> {
  function stand(number: number, { member }: View, why: string): RingMove<ChangRoberts> {
    const { self: candidate, incarnation, members } = member;
    const started = { says: { kind: 'election.started', number, why } } as const;
    const own: Message = { kind: 'chang-roberts.election', candidate, incarnation, number, hops: 0 };
    return [{ number, isCandidate: true }, started, { set: 'chang-roberts.lap', after: lapWithin(members.length) }, { passes: own }];
  }

  /** Its own id came home. */
  function win(s: State, number: number, view: View): RingMove<ChangRoberts> {
    const term = ownTerm(view, number);
    return [s, { elects: term }, { passes: { kind: 'chang-roberts.elected', term, hops: 0 } }];
  }

  return {
    initial: { number: 0, isCandidate: false },
    isBusy: ({ isCandidate }) => isCandidate,
    call: (s, view, why) => stand(Math.max(view.highest, s.number) + 1, view, why),

    receive(s, from, message, view) {
      const { self, incarnation } = view.member;
      if (message.kind === 'chang-roberts.elected')
        return message.term.node === self ? [s] : [s, { claims: message.term, by: message.kind }, { passes: message }];
      const { candidate, number } = message;
      if (view.term !== undefined && view.term.number >= number) return [s];
      if (candidate === self) return message.incarnation === incarnation && s.isCandidate ? win(s, number, view) : [s];
      if (candidate > self) return [{ ...s, number: Math.max(s.number, number) }, { passes: message }];
      return s.number >= number ? [s] : stand(number, view, `${from} passed on ${candidate}`);
    },

    expire: (s, timer) => (s.isCandidate ? [{ ...s, isCandidate: false }, { clear: timer }, { calls: 'nobody was elected' }] : [s]),
    decided: (s) => [{ ...s, isCandidate: false }, { clear: 'chang-roberts.lap' }],
  };
}
