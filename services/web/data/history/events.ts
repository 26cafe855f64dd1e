/** The events of the last minutes in order of true time, and stepping from one event to the next. */
import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Messages } from './messages.ts';
import { Series } from './series.ts';

const maxEvents = 20_000;
const timeOf = ({ trueUs }: ConsoleEvent): number => trueUs;

export class Events {
  readonly all = new Series(timeOf, 500);

  add(event: ConsoleEvent): void {
    this.all.insert(event);
    this.all.prune(0, maxEvents);
  }

  between(fromUs: number, toUs: number): readonly ConsoleEvent[] {
    return this.all.between(fromUs - 1, toUs);
  }

  /**
   * Returns the nearest times before and after `atUs` at which an event happened, or a message was sent or received.
   */
  around(
    atUs: number,
    messages: Pick<Messages, 'between'>,
  ): readonly [before: number | undefined, after: number | undefined] {
    const index = this.all.countUpTo(atUs);
    const near = messages.between(atUs - searchUs, atUs + searchUs);
    const instants = [
      ...this.all.slice(index - 50, index + 50).map(timeOf),
      ...near.flatMap(({ sentUs, delayUs }) => [sentUs, sentUs + delayUs]),
    ];
    const before = instants.reduce(
      (latest, at) => (at < atUs ? Math.max(latest, at) : latest),
      Number.NEGATIVE_INFINITY,
    );
    const after = instants.reduce(
      (earliest, at) => (at > atUs ? Math.min(earliest, at) : earliest),
      Number.POSITIVE_INFINITY,
    );
    return [Number.isFinite(before) ? before : undefined, Number.isFinite(after) ? after : undefined];
  }
}

/** How far to search for messages. A running cluster is never silent for this long. */
const searchUs = 3_000_000;
