/** Reads what happened at the lock in a span of time. The journal's writer and the Lock view both use it. */

import { isSilent } from '../../core/node-state.ts';
import type { Bar, Bars } from '../../diagrams/bars.ts';
import type { LockEntry, LockEpisode, LockRecord, LockStep, RecordedMessage, Span } from '../facts/episodes.ts';
import type { ConsoleEvent } from '../facts/records.ts';
import { absencesBetween, leadersBetween, type MemberBars } from './periods.ts';

/** Later than any time. Unlike infinity, JSON can carry it. */
export const never = Number.MAX_SAFE_INTEGER;

export const hasEntered = ({ enterUs }: LockEntry): boolean => enterUs !== never;
export const hasEnded = ({ endUs }: LockEntry): boolean => endUs !== never;
export const isInside = ({ enterUs, endUs }: LockEntry, atUs: number): boolean => enterUs <= atUs && atUs < endUs;
export const knowsRequest = (entry: LockEntry): entry is LockEntry & { readonly timestamp: number } =>
  entry.timestamp !== null;
export const isSameEntry = (a: LockEntry, b: LockEntry): boolean => a.node === b.node && a.requestUs === b.requestUs;

export interface LockSource extends MemberBars {
  /** The lock's messages that were sent in a span or shortly before it, in order. */
  messagesBetween(fromUs: number, toUs: number): readonly RecordedMessage[];
  lacksMessages(fromUs: number, toUs: number): boolean;
  /** A page gets messages later than events, above all when the view has just opened. */
  readonly messagesUpToUs: number;
  recoveriesBetween(fromUs: number, toUs: number): readonly LockStep[];
}

/** Whether the node went down at `atUs`, while it was running or silent. */
function wentDown(bars: Bars, node: number, atUs: number): boolean {
  const run = bars.bars(node, 'up').findLast(({ fromUs }) => fromUs < atUs);
  return run !== undefined && run.toUs <= atUs && !run.isEndUnknown && !isSilent(run.stateAfter);
}

/** The entry as it was known at `atUs`. */
const entryUpTo = (entry: LockEntry, atUs: number): LockEntry =>
  entry.endUs <= atUs
    ? entry
    : { ...entry, enterUs: entry.enterUs > atUs ? never : entry.enterUs, endUs: never, isCutShort: false };

/** A restarted node may ask before it learns that the lock was switched. Only a switch ends a wait without an entry or a crash. */
const wasForOtherLock = (entry: LockEntry): boolean => hasEnded(entry) && !hasEntered(entry) && !entry.isCutShort;

/** The entries of a span as they are known at its end, oldest request first. `limit` is for each member. */
export function entriesBetween({ members, bars }: MemberBars, [fromUs, toUs]: Span, limit = never): LockEntry[] {
  const entries = members.flatMap((node) => {
    const barsOf = (kind: Bar['kind']): readonly Bar[] => bars.between(node, kind, fromUs - 1, toUs).slice(-limit);
    function entryOf({ fromUs: requestUs, timestamp }: Bar, enterUs: number, endUs: number): LockEntry {
      const isCutShort = wentDown(bars, node, endUs);
      return entryUpTo({ node, requestUs, enterUs, endUs, isCutShort, timestamp: timestamp ?? null }, toUs);
    }
    const waitBefore = (hold: Bar): Bar | undefined =>
      bars.between(node, 'wanted', hold.fromUs - 1, hold.fromUs).findLast((wait) => wait.toUs === hold.fromUs);
    const holds = barsOf('held');
    return [
      ...holds.map((hold) => entryOf(waitBefore(hold) ?? hold, hold.fromUs, hold.toUs)),
      ...barsOf('wanted')
        .filter((wait) => !holds.some((hold) => hold.fromUs === wait.toUs))
        .map((wait) => entryOf(wait, never, wait.toUs)),
    ];
  });
  return entries.filter((entry) => !wasForOtherLock(entry)).sort((a, b) => a.requestUs - b.requestUs);
}

/** `Reclaims` must have explained the event. */
export function recoveryOf(
  event: ConsoleEvent & { readonly hasRestarted?: boolean },
  grantedUs: number | null = null,
): LockStep | undefined {
  const step = { node: event.node, atUs: event.trueUs };
  switch (event.kind) {
    case 'mutex.reclaimed': {
      const why = event.why === 'lapsed' ? 'lease' : event.hasRestarted ? 'restart' : 'suspicion';
      return { ...step, kind: 'reclaimed', from: event.from, why, grantedUs };
    }
    case 'mutex.regenerated':
      return { ...step, kind: 'regenerated', isFirst: event.instead === null };
    case 'mutex.skipped':
      return { ...step, kind: 'skipped', past: event.past, isOnRing: false };
    case 'mutex.lapsed':
      return { ...step, kind: 'lapsed' };
    case 'mutex.fenced':
      return { ...step, kind: 'fenced' };
    default:
      return undefined;
  }
}

export function cutRecord(source: LockSource, algorithm: string, span: Span): LockRecord {
  const [fromUs, toUs] = span;
  const entries = entriesBetween(source, span);
  const firstUs = Math.min(fromUs, ...entries.map(({ requestUs }) => requestUs));
  const messages = source.messagesBetween(firstUs, toUs).filter(({ from, to }) => from !== to);
  const earlier = messages.filter(({ sentUs }) => sentUs < firstUs).length;
  return {
    algorithm,
    span,
    entries,
    absences: absencesBetween(source, firstUs, never),
    leaders: leadersBetween(source, fromUs, toUs),
    recoveries: source.recoveriesBetween(fromUs, toUs),
    // A token's last lap shows whether a pass only repeats an earlier one.
    messages: messages.slice(Math.max(0, earlier - source.members.length)),
    lacksMessages: source.lacksMessages(fromUs, toUs),
    isShortened: false,
  };
}

/** Whether one of the `steps` after a crash lets the lock go on. */
export const isRecovery = ({ kind }: LockStep, steps: readonly LockStep[]): boolean =>
  ['reclaimed', 'regenerated', 'coordinator'].includes(kind) ||
  (kind === 'restarted' && steps.some((step) => step.kind === 'waited'));

/** The first recovery among the steps after a crash, and the first entry after it. Without one, any entry counts. */
export function findRecovery(steps: readonly LockStep[]): Record<'recovery' | 'entry', LockStep | undefined> {
  const recovery = steps.find((step) => isRecovery(step, steps));
  return { recovery, entry: steps.find(({ kind, atUs }) => kind === 'entered' && atUs >= (recovery?.atUs ?? 0)) };
}

/** Leaves out what happens after `atUs`. A simulated run is computed in advance, so its journal is ahead of the page. */
export function lockEpisodeUpTo<E extends LockEpisode>(episode: E, atUs: number): E {
  const [fromUs, toUs] = episode.span;
  const { interruptedUs = 0, ...rest } = episode as E & { readonly interruptedUs?: number };
  if (atUs >= Math.max(toUs, episode.toUs, interruptedUs)) return episode;
  const clip = (entries: readonly LockEntry[]): readonly LockEntry[] => entries.map((entry) => entryUpTo(entry, atUs));
  const own =
    episode.kind === 'crash'
      ? { steps: episode.steps.filter((step) => step.atUs <= atUs) }
      : { own: clip(episode.own) };
  return { ...(rest as E), ...own, span: [fromUs, Math.min(toUs, atUs)], entries: clip(episode.entries) };
}
