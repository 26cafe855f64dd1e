/** The individual messages of the last minutes with their outcomes, in order of sending. */

import type { RecordedMessage } from '../../../../shared/monitor/facts/episodes.ts';
import { messageColumns, messageRowOutcomes } from '../../../../shared/monitor/facts/message-outcomes.ts';
import type { MessagesFrame } from '../../../../shared/monitor/frames/live-frames.ts';
import { retentionUs, Series } from './series.ts';

export interface Message extends RecordedMessage {
  /** The number of the message's event in the console's history. */
  readonly id: number;
}

/** This limit shortens the usual retention time only if the cluster sends more than 100 messages a second. */
const maxMessages = 60_000;
/** How far `between` looks back for messages that are still in transit. It can miss a slower message. */
const maxDelayUs = 2_000_000;

export class Messages {
  readonly all = new Series<Message>(({ sentUs }) => sentUs, 500);
  #uptoUs = 0;
  /** Increases with every frame (batch of messages) from the console, so that cached drawings can be invalidated. */
  version = 0;
  /** Increases when the messages are cleared for another run. */
  runs = 0;
  /** The number of messages that each frame omitted, with the frame's end time. */
  #omitted: readonly (readonly [uptoUs: number, n: number])[] = [];
  /** The spans whose messages the console had dropped before this page asked for them. */
  #gaps: readonly { readonly afterUs: number; readonly untilUs: number }[] = [];

  /** The send time of the oldest message, or 0 if there is none. */
  get firstUs(): number {
    return this.all.firstUs ?? 0;
  }

  /** All messages up to this time have been reported. */
  get uptoUs(): number {
    return this.#uptoUs;
  }

  /** Whether some messages of a span are no longer known. */
  lacks(fromUs: number, toUs: number): boolean {
    return fromUs < this.firstUs || this.#gaps.some(({ afterUs, untilUs }) => fromUs <= untilUs && afterUs < toUs);
  }

  addFrame({ uptoUs, kinds, rows, omitted, droppedUntilUs }: Omit<MessagesFrame, 'v' | 'seq' | 'type'>): void {
    if (droppedUntilUs !== undefined)
      this.#gaps = [
        ...this.#gaps.filter(({ untilUs }) => untilUs >= this.firstUs),
        // The outcome of a message that was then in transit is lost too.
        { afterUs: this.#uptoUs - maxDelayUs, untilUs: droppedUntilUs },
      ];
    for (let i = 0; i < rows.length; i += messageColumns.length) {
      const [id = 0, kind = 0, from = 0, to = 0, sent = 0, delayUs = 0, outcomeIndex = 0] = rows.slice(
        i,
        i + messageColumns.length,
      );
      this.#add({
        id,
        kind: kinds[kind] ?? '',
        from,
        to,
        sentUs: sent,
        delayUs,
        outcome: messageRowOutcomes[outcomeIndex] ?? 'flying',
      });
    }
    this.#uptoUs = uptoUs;
    this.version += 1;
    if (omitted > 0)
      this.#omitted = [...this.#omitted.filter(([atUs]) => atUs > uptoUs - retentionUs), [uptoUs, omitted]];
    this.all.prune(uptoUs - retentionUs, maxMessages);
  }

  /** Returns the number of omitted messages in the second before `atUs`. */
  omittedBefore(atUs: number): number {
    return this.#omitted.reduce((sum, [uptoUs, n]) => (uptoUs > atUs - 1e6 && uptoUs <= atUs ? sum + n : sum), 0);
  }

  clear(): void {
    this.runs += 1;
    this.all.clear();
    this.#omitted = [];
    this.#gaps = [];
    this.#uptoUs = 0;
  }

  /** Adds a message. If the same message was reported earlier as still in transit, that report is replaced. */
  #add(message: Message): void {
    for (let i = this.all.countUpTo(message.sentUs) - 1; this.all.get(i)?.sentUs === message.sentUs; i -= 1) {
      const same = this.all.get(i) as Message;
      if (
        same.outcome !== 'flying' ||
        same.from !== message.from ||
        same.to !== message.to ||
        same.kind !== message.kind
      )
        continue;
      this.all.remove(i);
      break;
    }
    this.all.insert(message);
  }

  /** Returns the number of messages sent between two instants. */
  countBetween(fromUs: number, toUs: number): number {
    return this.all.countUpTo(toUs) - this.all.countUpTo(fromUs);
  }

  /** Returns the messages that may be in transit between two instants, in order of sending. */
  between(fromUs: number, toUs: number): readonly Message[] {
    return this.all.between(fromUs - maxDelayUs, toUs);
  }
}
