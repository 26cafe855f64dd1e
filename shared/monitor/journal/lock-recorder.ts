/**
 * Gives each episode of the lock its record, and puts it into the journal. It keeps the lock's events itself: a lock
 * can be stuck for minutes, while the clocks' messages push its events out of `RecentPast`.
 */

import { programFamilyOf } from '../../core/message-names.ts';
import { sameStepUs } from '../../diagrams/in-order.ts';
import { type HistoryEvent, isMessageEvent } from '../../runtime/history.ts';
import { Reclaims } from '../../runtime/sentences/reclaims.ts';
import type { Change, LockEntry, LockEpisode, LockRecord, LockStep, Span } from '../facts/episodes.ts';
import { purposeOf } from '../lock/facts.ts';
import { cutRecord, entriesBetween, hasEnded, isSameEntry, type LockSource, never, recoveryOf } from './lock-record.ts';
import { messagesIn } from './messages.ts';
import type { Extractor, RecentPast } from './recent-past.ts';
import { presenceKinds } from './recent-past.ts';

/** What an extractor knows of an episode. */
export type Draft<E = LockEpisode> = E extends LockEpisode ? Omit<E, Exclude<keyof LockRecord, 'algorithm'>> : never;

interface Recording {
  readonly draft: Draft;
  /** It ends `never` if it grows with the history. */
  readonly span: Span;
  readonly record: LockRecord;
  /** Whether a later event can continue the episode, even if it is over. */
  readonly isFollowed: boolean;
}

/** Enough for ten members that all request Lamport's lock. */
const maxMessages = 400;
const maxEvents = 4_000;
/** A token that was on its way at the beginning of a span was sent at most this much earlier. */
const maxDelayUs = 2_000_000;
/** A record is read again for this long after its span, for late events, or for the outcome of a message. */
const settleUs = { events: 1_000_000, outcome: 10_000_000 };

/** The changes that can hold the lock up. */
const nodeFaults: readonly Change['kind'][] = ['crashed', 'stopped', 'paused'];
const linkFaults: readonly Change['kind'][] = ['partitioned', 'link-fault'];

const entryKinds: readonly string[] = ['mutex.requested', 'mutex.entered', 'mutex.exited'];

function isLockMessage(event: HistoryEvent): boolean {
  if (!isMessageEvent(event.kind)) return false;
  const { kind } = (event as Extract<HistoryEvent, { kind: 'message.sent' }>).message;
  return purposeOf(kind) !== undefined || programFamilyOf(kind) === 'lock';
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

export class LockRecorder implements Extractor {
  /** The step of the newest event, if that is no part of an ordinary entry. */
  recovery: LockStep | undefined;
  readonly #reclaims = new Reclaims();
  readonly #past: RecentPast;
  readonly #source: LockSource;
  readonly #recordings = new Map<number, Recording>();
  readonly #events: HistoryEvent[] = [];
  #recoveries: readonly LockStep[] = [];
  /** The events up to this time have been dropped. */
  #droppedUs = 0;
  /** The time of the newest event that a record would have. */
  #lastUs = 0;
  #hasNews = false;

  constructor(past: RecentPast) {
    this.#past = past;
    this.#source = {
      members: past.members,
      bars: past.bars,
      messagesBetween: (fromUs, toUs) => {
        const events = this.#events.filter(({ trueUs }) => trueUs >= fromUs - maxDelayUs);
        return messagesIn(events.sort((a, b) => a.trueUs - b.trueUs)).filter(({ sentUs }) => sentUs <= toUs);
      },
      lacksMessages: (fromUs) => fromUs < Math.max(past.sinceUs, this.#droppedUs),
      messagesUpToUs: never,
      recoveriesBetween: (fromUs, toUs) => this.#recoveries.filter(({ atUs }) => fromUs <= atUs && atUs <= toUs),
    };
  }

  observe(event: HistoryEvent): void {
    this.recovery = recoveryOf(this.#reclaims.explain(event), this.#past.lock.members.get(event.node)?.grant?.atUs);
    if (this.recovery !== undefined) this.#recoveries = [...this.#recoveries.slice(-maxMessages), this.recovery];
    else if (isLockMessage(event)) this.#events.push(event);
    else if (!entryKinds.includes(event.kind) && !presenceKinds.includes(event.kind)) return;
    if (this.#events.length > maxEvents) this.#droppedUs = Number(this.#events.splice(0, maxEvents / 2).at(-1)?.trueUs);
    this.#lastUs = Math.max(this.#lastUs, event.trueUs);
    this.#hasNews = true;
  }

  /** Call this after the extractors have advanced. */
  updateRecords(atUs: number): void {
    for (const [id, recording] of this.#recordings) {
      const { draft, span, record, isFollowed } = recording;
      const isFlying = record.messages.some(({ outcome }) => outcome === 'flying');
      const isSettled = record.isShortened || atUs > span[1] + (isFlying ? settleUs.outcome : settleUs.events);
      if (isSettled && draft.isOver && !isFollowed) this.#recordings.delete(id);
      else if (!isSettled && this.#hasNews) this.#refresh(recording);
    }
    this.#hasNews = false;
  }

  /** The first fault after `atUs` that concerns the lock. `own` is the change with which the episode began. */
  findFaultAfter(atUs: number, own?: Change | null): Change | undefined {
    const { changes } = this.#past.journal;
    const isUser = (id: number): boolean => this.#past.nodes.some((one) => one.id === id && one.role !== 'device');
    const isFault = ({ id, kind, nodes }: Change): boolean =>
      id !== own?.id && (linkFaults.includes(kind) || (nodeFaults.includes(kind) && nodes.some(isUser)));
    return changes.slice(changes.findLastIndex(({ fromUs }) => fromUs <= atUs) + 1).find(isFault);
  }

  put(draft: Draft, [fromUs, toUs]: Span, isFollowed = false): void {
    const earlier = this.#recordings.get(draft.id);
    // A switch ends an episode in which members still wait.
    const span: Span = draft.isOver && toUs === never ? (earlier?.record.span ?? [fromUs, fromUs]) : [fromUs, toUs];
    if (isSame([draft, span, isFollowed], [earlier?.draft, earlier?.span, earlier?.isFollowed])) return;
    const record = earlier && isSame(span, earlier.span) ? earlier.record : this.#cut(draft, span, earlier?.record);
    this.#publish({ draft, span, record, isFollowed });
  }

  /** Puts an episode that is about some entries. Its span lasts from their first request to their last exit. */
  putEntries(draft: Extract<Draft, { own: unknown }>, isFollowed = false): void {
    const endUs = Math.max(...draft.own.map((entry) => entry.endUs));
    const firstUs = Math.min(...draft.own.map(({ requestUs }) => requestUs));
    this.put(draft, [firstUs, Math.min(never, endUs + sameStepUs)], isFollowed);
  }

  /** The entries as they are now. One is missing if a switch has ended its wait. */
  follow(entries: readonly LockEntry[]): readonly LockEntry[] {
    return entries.flatMap((entry) => {
      if (hasEnded(entry)) return entry;
      const source = { members: [entry.node], bars: this.#past.bars };
      return entriesBetween(source, [entry.requestUs, this.#lastUs]).filter((one) => isSameEntry(one, entry));
    });
  }

  #refresh(recording: Recording): void {
    const record = this.#cut(recording.draft, recording.span, recording.record);
    if (!isSame(record, recording.record)) this.#publish({ ...recording, record });
  }

  #publish(recording: Recording): void {
    this.#recordings.set(recording.draft.id, recording);
    this.#past.journal.putEpisode({ ...recording.record, ...recording.draft });
  }

  /** A record does not grow beyond `maxMessages`, or after its beginning has been dropped. */
  #cut(draft: Draft, [fromUs, toUs]: Span, earlier: LockRecord | undefined): LockRecord {
    const record = cutRecord(this.#source, draft.algorithm, [fromUs, Math.min(toUs, this.#lastUs)]);
    const fits = record.messages.length <= maxMessages;
    if (earlier === undefined) return fits ? record : { ...record, messages: [], lacksMessages: true };
    if (fits && record.lacksMessages === earlier.lacksMessages) return record;
    return { ...earlier, isShortened: record.span[1] > earlier.span[1] };
  }
}
