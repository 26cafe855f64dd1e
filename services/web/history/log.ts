/**
 * The log of what happened, newest first, short enough to be read.
 *
 * What comes round every two seconds would push out what happens once. Such an entry is therefore updated in place and
 * counted, until something else worth noting comes after it.
 */

import type { Sentence } from '../text/words.ts';
import { rememberedUs, Series } from './series.ts';

export interface Entry extends Sentence {
  readonly id: number;
  /** When it happened, in microseconds of true time. */
  readonly atUs: number;
  /** Entries of one node and one kind belong together. */
  readonly topic: string;
  readonly times: number;
}

export const longest = 50;

export function note(log: readonly Entry[], entry: Omit<Entry, 'times'>): readonly Entry[] {
  if (entry.routine) {
    const barrier = log.findIndex((e) => !e.routine);
    const same = log.findIndex((e) => e.topic === entry.topic);
    const earlier = log[same];
    if (earlier !== undefined && (barrier === -1 || same < barrier)) return log.with(same, { ...entry, id: earlier.id, times: earlier.times + 1 });
  }
  return [{ ...entry, times: 1 }, ...log].slice(0, longest);
}

type Noted = Omit<Entry, 'times'>;

/** Enough for ten minutes of a busy cluster. */
const kept = 12_000;
const block = 100;

/** All that was noted, in the order of time, and the log as it stood at any instant of it. */
export class Chronicle {
  readonly #noted = new Series<Noted>(({ atUs }) => atUs, block);
  #ids = 0;
  #log: readonly Entry[] = [];
  /** How many of those noted the log holds. */
  #told = 0;

  enter(entry: Omit<Noted, 'id'>): void {
    this.#ids += 1;
    if (this.#noted.insert({ ...entry, id: this.#ids }) < this.#told) this.#begin();
    const surplus = block * this.#noted.forget(entry.atUs - rememberedUs, kept).length;
    if (surplus > this.#told) this.#begin();
    else this.#told -= surplus;
  }

  at(atUs: number): readonly Entry[] {
    const due = this.#noted.countUpTo(atUs);
    if (due < this.#told) this.#begin();
    for (; this.#told < due; this.#told += 1) this.#log = note(this.#log, this.#noted.get(this.#told) as Noted);
    return this.#log;
  }

  #begin(): void {
    this.#log = [];
    this.#told = 0;
  }
}
