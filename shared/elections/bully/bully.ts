/**
 * Bully (Garcia-Molina 1982, IEEE ToC C-31(1):48-59, in Tanenbaum's form, whose steps are cited): the highest live process leads.
 *
 * Elections are numbered, and a process takes part in one of each number at most, and in none whose outcome it knows. A mere flag would
 * not do: an announcement can overtake a call, which would then start everything anew.
 */
import { compareTerms } from '../../protocol.ts';
import type { Act, Algorithm, Move, View } from '../algorithm.ts';
import type { Message, TimeOuts } from './messages.ts';

export interface Bully {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'bully.answer' | 'bully.coordinator';
}
export interface State {
  /** The highest number of an election that this process took part in. */
  readonly number: number;
  readonly phase: 'idle' | 'asking' | 'answered' | 'announced';
}

const decided = (s: State): Move<Bully> => [{ ...s, phase: 'idle' }, { clear: 'bully.answer' }, { clear: 'bully.coordinator' }];

export function bully({ answerWithin, coordinatorWithin, detects }: TimeOuts): Algorithm<Bully> {
  /** Step 1: ELECTION to all with higher ids. */
  function take(number: number, view: View, why: string): Move<Bully> {
    const above = view.member.members.filter((id) => id > view.member.self);
    const started: Act<Bully> = { says: { kind: 'election.started', number, why } };
    if (above.length === 0) return [{ number, phase: 'idle' }, started, { wins: number }];
    const message = { kind: 'bully.election', number } as const;
    const asked = above.map((to): Act<Bully> => ({ to, message }));
    const waits: Act<Bully> = { set: 'bully.answer', after: answerWithin };
    return [{ number, phase: 'asking' }, started, ...asked, waits, { set: 'bully.coordinator', after: coordinatorWithin }];
  }

  return {
    initial: { number: 0, phase: 'idle' },
    isBusy: ({ phase }) => phase === 'asking' || phase === 'answered',
    call: (s, view, why) => take(Math.max(view.highest, s.number) + 1, view, why),

    receive(s, from, message, view) {
      const { leader, term, highest } = view;
      const isKnown = message.kind === 'bully.coordinator' && leader !== undefined && term !== undefined && compareTerms(term, message.term) === 0;
      if (message.kind === 'bully.coordinator') return isKnown ? decided(s) : [s, { claims: message.term, by: message.kind }];
      // Step 3: somebody above answers, and takes over.
      if (message.kind === 'bully.ok')
        return s.phase === 'asking' && message.number === s.number ? [{ ...s, phase: 'answered' }, { clear: 'bully.answer' }] : [s];
      // A process that gets ELECTION from below answers OK, and holds an election unless it has.
      const ok: Act<Bully> = { to: from, message: { kind: 'bully.ok', number: message.number, highest } };
      if (message.number <= s.number || (term !== undefined && term.number >= message.number)) return [s, ok];
      if (s.phase === 'announced' && term !== undefined) return [s, ok, { to: from, message: { kind: 'bully.coordinator', term } }];
      const [next, ...acts] = take(message.number, view, `${from} asked`);
      return [next, ok, ...acts];
    },

    expire(s, timer, { leader, member, suspects }) {
      if (timer === 'bully.coordinator') {
        const isWaiting = s.phase === 'answered' || (s.phase === 'idle' && leader === undefined);
        return isWaiting ? [{ ...s, phase: 'idle' }, { calls: 'nobody announced itself' }] : [s];
      }
      if (s.phase !== 'asking') return [s.phase === 'announced' ? { ...s, phase: 'idle' } : s];
      // Who is heard is slow, and not gone (Stoller 1997: a failure detector in place of the time-out).
      if (detects && member.members.some((id) => id > member.self && !suspects.has(id))) return [s, { set: timer, after: answerWithin }];
      // Step 2: nobody answers, and this process wins.
      return [{ ...s, phase: 'idle' }, { wins: s.number }];
    },

    decided,

    /** COORDINATOR to all who are configured, whether they live or not. A call that is on its way meanwhile is answered by it. */
    announce(s, term, { member }) {
      const others = member.members.filter((id) => id !== member.self);
      const told = others.map((to): Act<Bully> => ({ to, message: { kind: 'bully.coordinator', term } }));
      return [{ ...s, phase: 'announced' }, ...told, { set: 'bully.answer', after: answerWithin }];
    },
  };
}
