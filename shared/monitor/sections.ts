/**
 * Tracks each member's critical section state and the ledger's writes, for the snapshot.
 *
 * A node reports when it requests, enters and leaves the critical section. These changes are retained for a while,
 * because the instant of a snapshot is slightly in the past.
 */

import { type FencingToken, formatToken } from '../core/protocol.ts';
import type { TrueTime } from '../core/time.ts';
import { endsRequest } from '../runtime/history.ts';
import type { ConsoleEvent, ConsoleEventOf, LedgerView, MutexView } from './frames/live-frames.ts';

export type SectionState = Pick<MutexView, 'state' | 'token' | 'entries'>;

/** State changes in order of true time. The list is mutable, because a busy cluster reports hundreds a second. */
export interface SectionLog {
  readonly changes: { readonly atUs: number; readonly section: SectionState }[];
}

const idle: SectionState = { state: 'idle', token: null, entries: 0 };

export const emptySectionLog = (): SectionLog => ({ changes: [] });

/** A restarted node is outside the critical section. The entries of its earlier incarnations still count. */
export const sectionLogAfterRestart = ({ changes }: SectionLog): SectionLog => ({
  changes: [{ atUs: Number.NEGATIVE_INFINITY, section: { ...idle, entries: changes.at(-1)?.section.entries ?? 0 } }],
});

/**
 * The maximum length of the list. It is normally pruned when the node reports its time, but a node may fail to report.
 * A snapshot is never this many changes behind, so no needed change is lost.
 */
const maxChanges = 2_000;

export function recordSectionEvent({ changes }: SectionLog, event: ConsoleEvent): void {
  const { kind, trueUs } = event;
  const last = changes.at(-1)?.section ?? idle;
  if (changes.length >= maxChanges) changes.splice(0, maxChanges / 2);
  switch (kind) {
    case 'mutex.requested':
      changes.push({ atUs: trueUs, section: { ...last, state: 'wanted', token: null } });
      break;
    case 'mutex.entered':
      changes.push({
        atUs: trueUs,
        section: { state: 'held', token: tokenText(event.token), entries: last.entries + 1 },
      });
      break;
    default:
      if (kind === 'mutex.exited' || endsRequest(event))
        changes.push({ atUs: trueUs, section: { ...last, state: 'idle', token: null } });
  }
}

export const sectionStateAt = ({ changes }: SectionLog, at: TrueTime): SectionState =>
  changes.findLast(({ atUs }) => atUs <= at)?.section ?? idle;

/** Drops old changes, and retains the state at `since` and all later changes. */
export function pruneSectionLog({ changes }: SectionLog, since: number): void {
  const current = changes.findLastIndex(({ atUs }) => atUs <= since);
  if (current > 0) changes.splice(0, current);
}

/** The initial ledger totals. They count the writes since the console connected. */
export const noWrites: Omit<LedgerView, 'overlaps'> = { value: null, accepted: 0, refused: 0, stale: 0, highest: null };

export function applyLedgerEvent(ledger: typeof noWrites, event: ConsoleEvent): typeof noWrites {
  if (event.kind === 'ledger.refused') return { ...ledger, refused: ledger.refused + 1 };
  if (event.kind !== 'ledger.accepted' || typeof event.value !== 'number') return ledger;
  const { value, token, stale } = event;
  const highest = stale === true ? ledger.highest : (tokenText(token) ?? ledger.highest);
  return { ...ledger, value, highest, accepted: ledger.accepted + 1, stale: ledger.stale + (stale === true ? 1 : 0) };
}

const tokenText = (token: ConsoleEventOf<'mutex.entered'>['token']): string | null =>
  token?.term === undefined ? null : formatToken(token as FencingToken);
