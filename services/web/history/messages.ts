/** Single messages of the last minutes, in the order in which they were sent, and what became of each. */

import { columns, type Fate, fates } from '../../console/protocol/fates.ts';
import type { MessagesFrame } from '../../console/protocol/live-frames.ts';
import { rememberedUs, Series } from './series.ts';

export interface Message {
  /** The event of the control room's history that tells of it. */
  readonly id: number;
  readonly kind: string;
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  /** How long it took; nought where it never arrived. */
  readonly delayUs: number;
  readonly fate: Fate;
}

/** Less than the page remembers of everything else only where a cluster says more than a hundred a second. */
const most = 60_000;
/** A message that takes longer than this is looked for only as long as it flies. */
const longestUs = 2_000_000;

export class Messages {
  readonly all = new Series<Message>(({ sentUs }) => sentUs, 500);
  #uptoUs = 0;
  /** Rises with every frame, for those who keep pictures of them. */
  version = 0;
  /** Rises when all is forgotten, since what comes is another run. */
  runs = 0;
  /** How many were left out, each with the instant up to which the frame told. */
  #omitted: readonly (readonly [uptoUs: number, n: number])[] = [];

  /** When the oldest was sent; the beginning of time where there is none. */
  get firstUs(): number {
    return this.all.firstUs ?? 0;
  }

  /** Up to which instant they were told of. */
  get uptoUs(): number {
    return this.#uptoUs;
  }

  take({ uptoUs, kinds, rows, more }: Pick<MessagesFrame, 'uptoUs' | 'kinds' | 'rows' | 'more'>): void {
    for (let i = 0; i < rows.length; i += columns.length) {
      const [id = 0, kind = 0, from = 0, to = 0, sent = 0, delayUs = 0, fate = 0] = rows.slice(i, i + columns.length);
      this.#enter({ id, kind: kinds[kind] ?? '', from, to, sentUs: sent, delayUs, fate: fates[fate] ?? 'flying' });
    }
    this.#uptoUs = uptoUs;
    this.version += 1;
    const omitted = more.reduce((sum, n, i) => (i % 3 === 2 ? sum + n : sum), 0);
    if (omitted > 0) this.#omitted = [...this.#omitted.filter(([atUs]) => atUs > uptoUs - rememberedUs), [uptoUs, omitted]];
    this.all.forget(uptoUs - rememberedUs, most);
  }

  /** How many of the second before `atUs` nobody was told of. */
  omittedBefore(atUs: number): number {
    return this.#omitted.reduce((sum, [uptoUs, n]) => (uptoUs > atUs - 1e6 && uptoUs <= atUs ? sum + n : sum), 0);
  }

  clear(): void {
    this.runs += 1;
    this.all.clear();
    this.#omitted = [];
    this.#uptoUs = 0;
  }

  /** One that was told of as flying has arrived, or was found to be lost. */
  #enter(message: Message): void {
    for (let i = this.all.countUpTo(message.sentUs) - 1; this.all.get(i)?.sentUs === message.sentUs; i -= 1) {
      const same = this.all.get(i) as Message;
      if (same.fate !== 'flying' || same.from !== message.from || same.to !== message.to || same.kind !== message.kind) continue;
      this.all.remove(i);
      break;
    }
    this.all.insert(message);
  }

  /** How many were sent between two instants. */
  countBetween(fromUs: number, toUs: number): number {
    return this.all.countUpTo(toUs) - this.all.countUpTo(fromUs);
  }

  /** Those of which some part may lie between two instants, in the order in which they were sent. */
  between(fromUs: number, toUs: number): readonly Message[] {
    return this.all.between(fromUs - longestUs, toUs);
  }
}
