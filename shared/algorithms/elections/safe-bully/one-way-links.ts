/**
 * Elections in safe mode (Bully with majority votes) when a node with a high id can send but not receive.
 *
 * That node's heartbeats arrive, so it is not suspected, but it cannot collect votes. Two rules keep it from blocking
 * the connected majority: a node does not answer ELECTION unless it receives heartbeats from a majority, and an
 * initiator waits for an OK for at most the length of a lease. Neither rule affects safety, which depends only on the
 * votes.
 */

import type { Reading } from '../../../core/protocol.ts';
import { elapsed } from '../../../core/time.ts';
import type { Leadership } from '../../failure-detector/leadership.ts';
import type { Algorithm, Move } from '../algorithm.ts';
import type { ElectionOptions } from '../options.ts';
import type { Context, SafeBully } from './types.ts';
import { majority } from './votes.ts';

type Progress = SafeBully['state'];

export const trustsMajority = ({ member, suspects }: Leadership): boolean =>
  member.members.length - suspects.size >= majority(member.members.length);

/** Clears `unansweredSince`. An OK has arrived, which shows that a higher node can receive messages. */
export const clearUnanswered = ({ bully, votes }: Progress): Progress => ({ bully, votes });

/**
 * Bully's step when T_ok, the wait for an OK, expires. If no OK has arrived for the length of a lease, all peers count
 * as suspected, so this node wins. A lease is longer than the failure detector's timeout, so the detector suspects a
 * crashed node before this rule applies.
 */
export function expireAnswerTimer(
  { lease }: ElectionOptions,
  bully: Algorithm<SafeBully>,
  { leadership, progress }: Context,
  now: Reading,
): Move<SafeBully> {
  const since = progress.unansweredSince ?? now.mono;
  const view =
    elapsed(since, now.mono) < lease ? leadership : { ...leadership, suspects: new Set(leadership.member.members) };
  const [next, ...actions] = bully.expire(progress, 'bully.answer', view);
  return [next.bully.phase === 'asking' ? { ...next, unansweredSince: since } : next, ...actions];
}
