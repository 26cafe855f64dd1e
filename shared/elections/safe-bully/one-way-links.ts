/**
 * Elections in safe mode when a high node can send but not receive.
 *
 * Its heartbeats arrive, so it is not suspected, but it cannot collect votes. Two rules keep it from blocking the connected majority: a node that
 * does not trust a majority does not answer ELECTION, and an initiator waits for an OK for at most one lease. Neither rule affects safety, which
 * depends only on the votes.
 */
import type { Leadership } from '../../detector/leadership.ts';
import type { Reading } from '../../protocol.ts';
import { elapsed } from '../../time.ts';
import type { Algorithm, Move } from '../algorithm.ts';
import type { ElectionOptions } from '../options.ts';
import type { Context, SafeBully } from './types.ts';
import { majority } from './votes.ts';

type Progress = SafeBully['state'];

export const trustsMajority = ({ member, suspects }: Leadership): boolean => member.members.length - suspects.size >= majority(member.members.length);

/** Clears `unansweredSince`: an OK has arrived, so a higher node can receive. */
export const clearUnanswered = ({ bully, votes }: Progress): Progress => ({ bully, votes });

/**
 * Bully's step when T_ok expires. After one lease without an OK, all peers count as suspected. A lease is longer than the detector's timeout, so a
 * crashed node is suspected first.
 */
export function expireAnswerTimer(
  { lease }: ElectionOptions,
  bully: Algorithm<SafeBully>,
  { leadership, progress }: Context,
  now: Reading,
): Move<SafeBully> {
  const since = progress.unansweredSince ?? now.mono;
  const view = elapsed(since, now.mono) < lease ? leadership : { ...leadership, suspects: new Set(leadership.member.members) };
  const [next, ...actions] = bully.expire(progress, 'bully.answer', view);
  return [next.bully.phase === 'asking' ? { ...next, unansweredSince: since } : next, ...actions];
}
