/** Who is inside the critical section at one instant, who waits, and which entry is drawn. Times are in microseconds. */

import type { LockEntry as Entry } from '../../../../shared/monitor/facts/episodes.ts';
import { stallUs } from '../../../../shared/monitor/facts/waits.ts';
import { hasEnded, hasEntered, isInside, knowsRequest, never } from '../../../../shared/monitor/journal/lock-record.ts';

export interface Scene {
  readonly atUs: number;
  /** Whether `atUs` is the playhead's instant, and not a chosen one of the last seconds. */
  readonly isPresent: boolean;
  readonly inside: readonly Entry[];
  readonly waiting: readonly Entry[];
  /** What sorts `waiting`: the later entries, the Lamport times, or the true times of the requests. */
  readonly order: 'entry' | 'timestamp' | 'request';
  /** The entry to draw, and all entries that may overlap it. */
  readonly subject: Entry | undefined;
  readonly entries: readonly Entry[];
}

/** The entries that are compared. */
const maxCandidates = 20;

function queueOf(waiting: readonly Entry[], isByTimestamp: boolean): Pick<Scene, 'waiting' | 'order'> {
  if (waiting.every(hasEntered)) return { order: 'entry', waiting: waiting.toSorted((a, b) => a.enterUs - b.enterUs) };
  if (isByTimestamp && waiting.every(knowsRequest))
    return { order: 'timestamp', waiting: waiting.toSorted((a, b) => a.timestamp - b.timestamp || a.node - b.node) };
  return { order: 'request', waiting };
}

export function sceneOf(
  entries: readonly Entry[],
  atUs: number,
  subject: Entry | undefined,
  isByTimestamp: boolean,
): Scene {
  const { waiting, order } = queueOf(
    entries.filter(({ requestUs, enterUs, endUs }) => requestUs <= atUs && atUs < Math.min(enterUs, endUs)),
    isByTimestamp,
  );
  const inside = entries.filter((entry) => isInside(entry, atUs));
  const last = entries
    .filter(hasEntered)
    .toSorted((a, b) => a.enterUs - b.enterUs)
    .at(-1);
  return {
    atUs,
    isPresent: subject === undefined,
    inside,
    waiting,
    order,
    subject: subject ?? inside.at(-1) ?? waiting[0] ?? last,
    entries,
  };
}

export const presentScene = (entries: readonly Entry[], nowUs: number, isByTimestamp: boolean): Scene =>
  sceneOf(entries, nowUs, undefined, isByTimestamp);

/** Whether a node has been waiting or inside for a while, and nobody has entered or left meanwhile. */
export const isStalled = (entries: readonly Entry[], nowUs: number): boolean =>
  entries.some((entry) => !hasEnded(entry) && entry.requestUs < nowUs - stallUs) &&
  entries.every(({ enterUs, endUs }) => [enterUs, endUs].every((us) => us === never || us < nowUs - stallUs));

/** The time that the messages after an exit need to arrive and to be reported. */
const settleUs = 300_000;

/** Two holders at once matter most. Then comes an entry that needed messages, and then a long queue in a known order. */
function interestOf({ inside, waiting, order, entries }: Scene, subject: Entry, hasMessages: boolean): number {
  const hadToWait = entries.some(({ endUs }) => endUs > subject.requestUs && endUs <= subject.enterUs);
  const queue = Math.min(4, waiting.length) * (order === 'entry' ? 2 : 1);
  return 100 * Number(inside.length > 1) + 10 * Number(hasMessages) + queue + Number(hadToWait);
}

/**
 * The most instructive instant of the entries that ended since `sinceUs`, or else of the last entry. That is just
 * before an exit, when the queue is longest.
 */
export function recentScene(
  entries: readonly Entry[],
  sinceUs: number,
  nowUs: number,
  isByTimestamp: boolean,
  hasMessages: (entry: Entry) => boolean,
): Scene | undefined {
  return entries
    .filter((entry) => hasEntered(entry) && entry.endUs < nowUs - settleUs)
    .sort((a, b) => a.endUs - b.endUs)
    .filter(({ endUs }, i, all) => endUs >= sinceUs || i === all.length - 1)
    .slice(-maxCandidates)
    .map((entry) => {
      const scene = sceneOf(entries, entry.endUs - 1, entry, isByTimestamp);
      return { scene, interest: interestOf(scene, entry, hasMessages(entry)) };
    })
    .sort((a, b) => a.interest - b.interest)
    .at(-1)?.scene;
}

/** The present, an overlap and a long queue do not wait until the scene that is shown has been read. */
export const isWorthInterrupting = (next: Scene, shown: Scene): boolean =>
  next.isPresent ||
  shown.isPresent ||
  next.inside.length > shown.inside.length ||
  (next.inside.length === shown.inside.length &&
    next.order === 'entry' &&
    next.waiting.length > Math.max(2, shown.waiting.length));
