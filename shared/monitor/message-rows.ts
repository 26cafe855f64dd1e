/**
 * Encodes individual messages compactly for the web UI: seven integers each, about a tenth of the size of the history
 * event.
 *
 * A message is reported once its outcome is known. Either the receiver records its arrival, or the sender records that
 * it was lost, blocked by a cut link, or unanswered. A message that has no outcome after a short time is reported as in
 * flight, and is reported again when its outcome is known. If there are too many messages to draw, rare kinds have
 * priority, and the omitted messages are only counted.
 */

import { fullNameOf } from '../core/message-names.ts';
import { isMessageEvent } from '../runtime/history.ts';
import type { RecordedMessage } from './facts/episodes.ts';
import { messageColumns, messageRowOutcomes } from './facts/message-outcomes.ts';
import type { ConsoleEvent, MessagesFrame } from './frames/live-frames.ts';

interface ReportedMessage extends RecordedMessage {
  readonly id: number;
}
type Message = Omit<ReportedMessage, 'delayUs' | 'outcome'>;
/** The messages reported in one tick. */
interface Batch {
  readonly uptoUs: number;
  readonly reported: readonly ReportedMessage[];
  readonly omitted: number;
}

/** A message without an outcome for this long is reported as in flight. */
const inFlightAfterUs = 200_000;
/**
 * The maximum number of messages that are reported per second. It is both the rate and the capacity of a token bucket.
 * The capacity is enough for all messages of an election, even if they are sent in one tick.
 */
const maxPerSecond = 400;
const retentionUs = 60_000_000;
/**
 * A new viewer (a browser with the web UI) receives the earlier messages in several frames, each with about this many
 * messages.
 */
const maxPerFrame = 4_000;

export class MessageRows {
  /** Sent messages without an outcome, keyed by link and Lamport time, oldest first. */
  readonly #inFlight = new Map<string, Message>();
  /** Those that have been reported as in flight. They may be waiting in their sender for a connection. */
  readonly #slow = new Map<string, Message>();
  /** Arrivals that were reported before the matching send. The two nodes report independently. */
  readonly #earlyArrivals = new Map<string, number>();
  /** The key of the last message that each node sent. */
  readonly #lastSent = new Map<number, string>();
  #reported: ReportedMessage[] = [];
  #batches: Batch[] = [];
  #budget = maxPerSecond;
  /** The end of the last batch that was dropped, and the time at which the last dropped message was sent. */
  #dropped = { uptoUs: 0, sentUs: 0 };

  /** `id` is the event's number in the console's history. */
  addEvent(event: ConsoleEvent, id: number): void {
    if (!isAboutMessage(event)) return;
    const { kind: eventKind, node, trueUs, lamport, message } = event;
    if (message?.kind === undefined) return;
    const kind = fullNameOf(message);
    if (eventKind === 'message.received') {
      const { from, delayUs } = event;
      this.#reported.push({ id, kind, from, to: node, sentUs: trueUs - delayUs, delayUs, outcome: 'received' });
      const key = `${from}/${node}/${event.sentLamport}`;
      if (!this.#inFlight.delete(key) && !this.#slow.delete(key)) this.#earlyArrivals.set(key, trueUs);
      return;
    }
    const { to } = event;
    const key = `${node}/${to}/${lamport}`;
    if (eventKind === 'message.sent') {
      this.#lastSent.set(node, key);
      if (!this.#earlyArrivals.delete(key)) this.#inFlight.set(key, { id, kind, from: node, to, sentUs: trueUs });
    } else if (eventKind === 'message.dropped') {
      // A link drops a message in the same step in which it is sent, so the dropped message is the last one that the
      // node sent.
      this.#inFlight.delete(this.#lastSent.get(node) ?? '');
      const outcome = event.why === 'cut' ? 'cut' : 'lost';
      this.#reported.push({ id, kind, from: node, to, sentUs: trueUs, delayUs: 0, outcome });
    } else if (eventKind === 'message.unanswered') {
      const [found, sent] =
        [...this.#slow, ...this.#inFlight].find(
          ([, open]) => open.from === node && open.to === to && open.kind === kind,
        ) ?? [];
      if (found !== undefined && !this.#slow.delete(found)) this.#inFlight.delete(found);
      const sentUs = sent?.sentUs ?? trueUs;
      this.#reported.push({ id, kind, from: node, to, sentUs, delayUs: trueUs - sentUs, outcome: 'unanswered' });
    }
  }

  /** Closes a batch. All nodes have reported all events up to `atUs`. */
  tick(atUs: number): void {
    for (const [key, message] of this.#inFlight) {
      if (message.sentUs > atUs - inFlightAfterUs) break;
      this.#inFlight.delete(key);
      this.#slow.set(key, message);
      this.#reported.push({ ...message, delayUs: 0, outcome: 'flying' });
    }
    for (const [key, { sentUs }] of this.#slow) {
      if (sentUs >= atUs - retentionUs) break;
      this.#slow.delete(key);
    }
    for (const [key, arrivedUs] of this.#earlyArrivals)
      if (arrivedUs < atUs - retentionUs) this.#earlyArrivals.delete(key);
    const last = this.#batches.at(-1);
    if (this.#reported.length === 0 || atUs <= (last?.uptoUs ?? 0)) return;
    const allowed = Math.min(
      maxPerSecond,
      this.#budget + Math.floor((maxPerSecond * (atUs - (last?.uptoUs ?? 0))) / 1e6),
    );
    this.#budget = Math.max(0, allowed - this.#reported.length);
    const reported = this.#reported.length <= allowed ? this.#reported : rarestFirst(this.#reported);
    const omitted = Math.max(0, reported.length - allowed);
    this.#batches.push({ uptoUs: atUs, reported: reported.slice(0, allowed), omitted });
    this.#reported = [];
    if ((this.#batches[0]?.uptoUs ?? atUs) < atUs - 1.1 * retentionUs) this.#dropBefore(atUs - retentionUs);
  }

  #dropBefore(sinceUs: number): void {
    const count = this.#batches.findIndex(({ uptoUs }) => uptoUs >= sinceUs);
    for (const { uptoUs, reported } of this.#batches.splice(0, count))
      this.#dropped = { uptoUs, sentUs: Math.max(this.#dropped.sentUs, ...reported.map(({ sentUs }) => sentUs)) };
  }

  /** Returns the messages reported after `sinceUs`, as many as fit into one frame, or `undefined` if there are none. */
  after(sinceUs: number): Omit<MessagesFrame, 'v' | 'seq' | 'type'> | undefined {
    const batches: Batch[] = [];
    let size = 0;
    // Search from the end, because most viewers lack only the newest batch.
    for (
      let i = this.#batches.findLastIndex(({ uptoUs }) => uptoUs <= sinceUs) + 1;
      i < this.#batches.length && size < maxPerFrame;
      i++
    ) {
      const batch = this.#batches[i] as Batch;
      batches.push(batch);
      size += batch.reported.length;
    }
    const last = batches.at(-1);
    if (last === undefined) return undefined;
    const reported = batches.flatMap((batch) => batch.reported);
    const kinds = [...new Set(reported.map(({ kind }) => kind))];
    const rows = reported.flatMap((message) => {
      const numbers = {
        ...message,
        kind: kinds.indexOf(message.kind),
        outcome: messageRowOutcomes.indexOf(message.outcome),
      };
      return messageColumns.map((column) => numbers[column]);
    });
    const frame = { uptoUs: last.uptoUs, kinds, rows, omitted: batches.reduce((sum, { omitted }) => sum + omitted, 0) };
    return sinceUs < this.#dropped.uptoUs ? { ...frame, droppedUntilUs: this.#dropped.sentUs } : frame;
  }
}

function rarestFirst(reported: readonly ReportedMessage[]): ReportedMessage[] {
  const counts = new Map<string, number>();
  for (const { kind } of reported) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return reported.toSorted((a, b) => (counts.get(a.kind) ?? 0) - (counts.get(b.kind) ?? 0));
}

const isAboutMessage = (event: ConsoleEvent): event is Extract<ConsoleEvent, { kind: `message.${string}` }> =>
  isMessageEvent(event.kind);
