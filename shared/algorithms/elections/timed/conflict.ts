/**
 * Leaves only one of two leaders after a partition has healed, as in the Time Synchronization Protocol of BSD `timed`.
 * A node that learns of a newer leader sends CONFLICT to its own leader. Its own leader broadcasts RESOLVE. When a
 * rival leader answers, the sender of RESOLVE takes a term above the rival's and sends QUIT to the rival.
 */

import type { NodeId } from '../../../core/protocol.ts';
import type { Duration } from '../../../core/time.ts';
import { isLeader, isNewer, ownTerm } from '../../failure-detector/leadership.ts';
import type { ElectionAction, Move, View } from '../algorithm.ts';
import type { Message } from './messages.ts';
import type { State, Timed } from './types.ts';

export const broadcast = ({ member }: View, message: Message): readonly ElectionAction<Timed>[] =>
  member.members.filter((id) => id !== member.self).map((to) => ({ to, message }));

/** Handles a second leader. Does nothing during an election, which will resolve the conflict anyway. */
export function handleRival(s: State, view: View, answerWithin: Duration): Move<Timed> {
  if (view.leader === undefined || s.phase !== 'idle') return [s];
  if (!isLeader(view)) return [s, { to: view.leader, message: { kind: 'timed.conflict' } }];
  return [
    { ...s, phase: 'resolving' },
    { setTimer: 'timed.wait', after: answerWithin },
    ...broadcast(view, { kind: 'timed.resolve' }),
  ];
}

export function resolveConflict(
  s: State,
  from: NodeId,
  message: Message,
  view: View,
  answerWithin: Duration,
): Move<Timed> {
  const { term, highest } = view;
  if (!isLeader(view) || term === undefined) return [s];
  if (message.kind === 'timed.conflict') return handleRival(s, view, answerWithin);
  if (message.kind === 'timed.resolve') return [s, { to: from, message: { kind: 'timed.masterack', term } }];
  if (message.kind !== 'timed.masterack' || !isNewer(view, message.term)) return [s];
  const number = Math.max(highest, message.term.number) + 1;
  return [s, { wins: number }, { to: from, message: { kind: 'timed.quit', term: ownTerm(view, number) } }];
}
