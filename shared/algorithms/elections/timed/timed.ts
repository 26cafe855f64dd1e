/**
 * The election of timed, the time daemon of 4.3BSD (Gusella and Zatti 1986, UCB/CSD-86-275). The first candidate wins
 * unless a node refuses it, and stays leader even if a higher node returns. The messages are those of the Time
 * Synchronization Protocol.
 *
 * In the original, each node has a random timer that the leader resets. Here the failure detector reports the crash to
 * all nodes at about the same time, and the random wait follows. A leader learns its followers from heartbeats, not
 * from ACCEPT.
 */

import type { NodeId } from '../../../core/protocol.ts';
import { encodeReason } from '../../../core/reasons.ts';
import { isLeader, isStale } from '../../failure-detector/leadership.ts';
import type { Algorithm, ElectionAction, Move } from '../algorithm.ts';
import { broadcast, handleRival, resolveConflict } from './conflict.ts';
import type { State, Timed, TimedTimeouts } from './types.ts';

export function timed({ answerWithin, yieldsFor, candidacyDelay }: TimedTimeouts): Algorithm<Timed> {
  const finish = (s: State, ...actions: readonly ElectionAction<Timed>[]): Move<Timed> => [
    { ...s, phase: 'idle', accepted: undefined },
    { clearTimer: 'timed.wait' },
    ...actions,
  ];
  const startYielding = (s: State, accepted?: NodeId): Move<Timed> => [
    { ...s, phase: 'yielding', accepted },
    { setTimer: 'timed.wait', after: yieldsFor },
  ];

  return {
    initial: { phase: 'idle', number: 0, reason: { kind: 'no-leader' }, accepted: undefined },
    isBusy: ({ phase }) => phase !== 'idle',

    startElection(s, view, reason, random) {
      const after = candidacyDelay(view, random);
      return [
        { ...s, phase: 'waiting', reason },
        { setTimer: 'timed.wait', after },
      ];
    },

    receive(s, from, message, view) {
      const { term, highest } = view;
      switch (message.kind) {
        case 'timed.election': {
          const { number } = message;
          const isCandidate = s.phase === 'candidate';
          if (isLeader(view) && term !== undefined && !isCandidate)
            return [s, { to: from, message: { kind: 'timed.quit', term } }];
          // Accept the first candidate, also if it repeats its request, and refuse all others meanwhile.
          if (isCandidate || (s.accepted ?? from) !== from)
            return [s, { to: from, message: { kind: 'timed.refuse', number, highest } }];
          const [next, ...actions] = startYielding(s, from);
          return [next, ...actions, { to: from, message: { kind: 'timed.accept', number, highest } }];
        }
        // Two simultaneous candidates refuse each other, and both try again.
        case 'timed.refuse':
          return s.phase === 'candidate' && message.number === s.number ? startYielding(s) : [s];
        case 'timed.quit':
        case 'timed.masterup':
          return isStale(view, message.term) ? [s] : finish(s, { elects: message.term });
        default:
          return resolveConflict(s, from, message, view, answerWithin);
      }
    },

    expire(s, timer, view) {
      if (s.phase === 'waiting') {
        const number = Math.max(view.highest, s.number) + 1;
        return [
          { ...s, phase: 'candidate', number },
          { emit: { kind: 'election.started', number, why: encodeReason(s.reason) } },
          { setTimer: timer, after: answerWithin },
          ...broadcast(view, { kind: 'timed.election', number }),
        ];
      }
      if (s.phase === 'candidate') return finish(s, { wins: Math.max(s.number, view.highest + 1) });
      // This node was refused, or the candidate that it accepted did not win.
      const hasFailed = s.phase === 'yielding' && (s.accepted === undefined || view.leader === undefined);
      return hasFailed ? finish(s, { startAgain: { kind: 'no-winner' } }) : finish(s);
    },

    endElection: (s) => finish(s),
    announce: (s, term, view) => [s, ...broadcast(view, { kind: 'timed.masterup', term })],
    rival: (s, view) => handleRival(s, view, answerWithin),
  };
}
