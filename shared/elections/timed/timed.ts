/**
 * The election of timed, the time daemon of 4.3BSD (Gusella and Zatti 1986, UCB/CSD-86-275; the messages are those of its Time Synchronization
 * Protocol): the process that stands first leads, unless somebody objects, and goes on leading, one that comes back.
 *
 * There each process has a timer of random length, which the leader sets back. Here a failure detector tells all at about the same time that the
 * leader is gone, and the random part comes afterwards. Whom a leader looks after, it knows by heartbeats, and not by ACCEPT.
 */
import { isStale, leads } from '../../detector/leadership.ts';
import type { NodeId } from '../../protocol.ts';
import type { Duration } from '../../time.ts';
import type { Act, Algorithm, Move } from '../algorithm.ts';
import { broadcast, resolve, rival } from './conflict.ts';
import type { State, Timed, TimeOuts } from './words.ts';

export function timed({ answerWithin, yieldsFor, standsWithin }: TimeOuts): Algorithm<Timed> {
  const over = (s: State, ...acts: readonly Act<Timed>[]): Move<Timed> => [
    { ...s, phase: 'idle', accepted: undefined },
    { clear: 'timed.wait' },
    ...acts,
  ];
  const yields = (s: State, accepted?: NodeId): Move<Timed> => [
    { ...s, phase: 'yielding', accepted },
    { set: 'timed.wait', after: yieldsFor },
  ];

  return {
    initial: { phase: 'idle', number: 0, why: '', accepted: undefined },
    isBusy: ({ phase }) => phase !== 'idle',

    call(s, { member }, why, chance) {
      const after = (chance * standsWithin(member.members.length)) as Duration;
      return [
        { ...s, phase: 'waiting', why },
        { set: 'timed.wait', after },
      ];
    },

    receive(s, from, message, view) {
      const { term, highest } = view;
      switch (message.kind) {
        case 'timed.election': {
          const [{ number }, isStanding] = [message, s.phase === 'candidate'];
          if (leads(view) && term !== undefined && !isStanding) return [s, { to: from, message: { kind: 'timed.quit', term } }];
          // The first candidate is accepted, also where it repeats itself, and no other while that stands.
          if (isStanding || (s.accepted ?? from) !== from) return [s, { to: from, message: { kind: 'timed.refuse', number, highest } }];
          const [next, ...acts] = yields(s, from);
          return [next, ...acts, { to: from, message: { kind: 'timed.accept', number, highest } }];
        }
        // Of two who stand at the same time neither leads: each refuses the other, and both try again.
        case 'timed.refuse':
          return s.phase === 'candidate' && message.number === s.number ? yields(s) : [s];
        case 'timed.quit':
        case 'timed.masterup':
          return isStale(view, message.term) ? [s] : over(s, { elects: message.term });
        default:
          return resolve(s, from, message, view, answerWithin);
      }
    },

    expire(s, timer, view) {
      if (s.phase === 'waiting') {
        const number = Math.max(view.highest, s.number) + 1;
        return [
          { ...s, phase: 'candidate', number },
          { says: { kind: 'election.started', number, why: s.why } },
          { set: timer, after: answerWithin },
          ...broadcast(view, { kind: 'timed.election', number }),
        ];
      }
      if (s.phase === 'candidate') return over(s, { wins: Math.max(s.number, view.highest + 1) });
      // It was refused itself, or nothing came of whom it accepted.
      const isInVain = s.phase === 'yielding' && (s.accepted === undefined || view.leader === undefined);
      return isInVain ? over(s, { calls: 'nobody who stood came to lead' }) : over(s);
    },

    decided: (s) => over(s),
    announce: (s, term, view) => [s, ...broadcast(view, { kind: 'timed.masterup', term })],
    rival: (s, view) => rival(s, view, answerWithin),
  };
}
