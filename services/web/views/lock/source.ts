/** What the page knows of the lock, in the form from which records are cut. */

import type { LockEntry } from '../../../../shared/monitor/facts/episodes.ts';
import { entriesBetween, type LockSource, recoveryOf } from '../../../../shared/monitor/journal/lock-record.ts';
import type { Store } from '../../data/state/store.ts';
import { familyOf } from '../../styles/message-style.ts';

const lookBackUs = 30_000_000;
/** The entries that are read for a node. A busy lock has hundreds a second. */
const maxEntries = 40;

export const sourceOf = ({ hello, lanes, messages, events }: Store): LockSource => ({
  members: (hello.peek()?.cluster ?? []).filter(({ role }) => role === 'member').map(({ id }) => id),
  bars: lanes,
  messagesBetween: (fromUs, toUs) => messages.between(fromUs, toUs).filter(({ kind }) => familyOf(kind) === 'lock'),
  lacksMessages: (fromUs, toUs) => messages.lacks(fromUs, toUs),
  messagesUpToUs: messages.uptoUs,
  recoveriesBetween: (fromUs, toUs) => events.between(fromUs, toUs).flatMap((event) => recoveryOf(event) ?? []),
});

/** The entries of the last half minute as they are known at `nowUs`, oldest request first. */
export const entriesUpTo = (store: Store, nowUs: number): readonly LockEntry[] =>
  entriesBetween(sourceOf(store), [nowUs - lookBackUs, nowUs], maxEntries);
