/** The way of a lock's token from one process to the next, as far as its messages are kept. */

import type { Messages } from '../history/messages.ts';
import { purposeOf } from '../text/algorithms.ts';

/** More than this nobody follows. */
const most = 8;
const lookBackUs = 60_000_000;

/** Ids, the newest holder last; empty where no token has moved. Where a transfer is not kept, the way begins after it. */
export function tokenWay(messages: Messages, atUs: number): readonly number[] {
  const moves = messages
    .between(atUs - lookBackUs, atUs)
    .filter(({ kind, fate, sentUs, delayUs }) => purposeOf(kind) === 'token' && fate === 'received' && sentUs + delayUs <= atUs);
  const way: number[] = [];
  for (const { from, to } of moves) {
    if (way.at(-1) !== from) way.splice(0, way.length, from);
    way.push(to);
  }
  return way.slice(-most);
}
