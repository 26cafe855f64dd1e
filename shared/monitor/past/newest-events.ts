import type { ConsoleEvent } from '../frames/live-frames.ts';

/** This many events are dropped together. */
const surplus = 200;

/** The events of a recent span of true time, or the newest of them if there are too many. */
export class NewestEvents {
  readonly #spanUs: number;
  readonly #limit: number;
  #events: ConsoleEvent[] = [];

  constructor(spanUs: number, limit: number) {
    this.#spanUs = spanUs;
    this.#limit = limit;
  }

  add(event: ConsoleEvent): void {
    this.#events.push(event);
    if (this.#events.length >= this.#limit + surplus) this.#prune();
  }

  findLast(matches: (event: ConsoleEvent) => boolean): ConsoleEvent | undefined {
    return this.#events.findLast(matches);
  }

  /** Returns the events that are retained at `nowUs`. */
  at(nowUs: number): readonly ConsoleEvent[] {
    this.#prune();
    return this.#events.filter(({ trueUs }) => trueUs >= nowUs - this.#spanUs);
  }

  /** The order of arrival is not that of true time: each node that connects sends its earlier events. */
  #prune(): void {
    this.#events = this.#events.sort((a, b) => a.trueUs - b.trueUs).slice(-this.#limit);
  }
}
