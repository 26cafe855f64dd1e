/**
 * What a process cannot take yet and puts aside, the oldest first. A peer that keeps to its protocol says a few things and waits for an answer;
 * of one that does not, only the newest are remembered.
 */
import type { NodeId } from '../protocol.ts';

/** Of each peer. */
export const mostWaiting = 64;

/** `of` tells from whom something came, or whom it concerns; what concerns nobody but this process itself is few. */
export function withNext<W>(waiting: readonly W[], next: W, of: (one: W) => NodeId | undefined): readonly W[] {
  const peer = of(next);
  const theirs = peer === undefined ? [] : waiting.filter((one) => of(one) === peer);
  return [...(theirs.length < mostWaiting ? waiting : waiting.filter((one) => one !== theirs[0])), next];
}
