/** What nodes told in the last minutes, in the order of true time, and the way from one thing that happened to the next. */
import type { ConsoleEvent } from '../../console/protocol/live-frames.ts';
import type { Messages } from './messages.ts';
import { Series } from './series.ts';

const most = 20_000;
const instant = ({ trueUs }: ConsoleEvent): number => trueUs;

export class Events {
  readonly all = new Series(instant, 500);

  take(event: ConsoleEvent): void {
    this.all.insert(event);
    this.all.forget(0, most);
  }

  between(fromUs: number, toUs: number): readonly ConsoleEvent[] {
    return this.all.between(fromUs - 1, toUs);
  }

  /** The instants next to `atUs`, before and after it, at which something happened: an event, or a message that was sent or arrived. */
  around(atUs: number, messages: Messages): readonly [before: number | undefined, after: number | undefined] {
    const place = this.all.countUpTo(atUs);
    const near = messages.between(atUs - searchUs, atUs + searchUs);
    const instants = [...this.all.slice(place - 50, place + 50).map(instant), ...near.flatMap(({ sentUs, delayUs }) => [sentUs, sentUs + delayUs])];
    const before = instants.reduce((latest, at) => (at < atUs ? Math.max(latest, at) : latest), Number.NEGATIVE_INFINITY);
    const after = instants.reduce((earliest, at) => (at > atUs ? Math.min(earliest, at) : earliest), Number.POSITIVE_INFINITY);
    return [Number.isFinite(before) ? before : undefined, Number.isFinite(after) ? after : undefined];
  }
}

/** No cluster is silent for so long. */
const searchUs = 3_000_000;
