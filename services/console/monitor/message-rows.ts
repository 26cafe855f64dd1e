/**
 * Single messages in short, for pages that draw them: seven whole numbers each, where the event of the history takes ten times as much.
 *
 * A message is told of once its fate is known: its receiver says that it arrived, or its sender that it was lost, cut or not taken by
 * anybody. One that has no fate after a while is told of as flying, and again when it has. Where a cluster says more than anybody could
 * see, kinds that are rare come first, and what is left out is counted by link.
 */
import { columns, type Fate, fates } from '../protocol/fates.ts';
import type { ConsoleEvent, MessagesFrame } from '../protocol/live-frames.ts';

interface Message {
  readonly id: number;
  readonly kind: string;
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
}
interface Told extends Message {
  readonly delayUs: number;
  readonly fate: Fate;
}
/** What was told in one tick. */
interface Batch {
  readonly uptoUs: number;
  readonly told: readonly Told[];
  /** How many more there were, by link. */
  readonly more: ReadonlyMap<string, number>;
}

/** Without a fate for so long, a message counts as flying. */
const longestWaitUs = 200_000;
/** A token bucket that holds a second's worth: an election is told of whole, although all of it falls into one tick. */
const mostInSecond = 400;
const keptUs = 60_000_000;
/** A page that has just come is told of the past in several frames. */
const mostInFrame = 4_000;

export class MessageRows {
  /** Sent and without a fate, by link and Lamport time, the oldest first. */
  readonly #open = new Map<string, Message>();
  /** Arrivals that were heard of before their sending: two nodes tell at different times. */
  readonly #early = new Map<string, number>();
  /** The last that each node sent. */
  readonly #last = new Map<number, string>();
  #told: Told[] = [];
  #batches: Batch[] = [];
  #allowed = mostInSecond;

  /** `id` is the event's number in the control room's history. */
  take(event: ConsoleEvent, id: number): void {
    const { kind: what, node, trueUs, lamport } = event;
    const kind = (event.message as { readonly kind?: string } | undefined)?.kind;
    if (kind === undefined) return;
    if (what === 'message.received') {
      const from = Number(event.from);
      const delayUs = Number(event.delayUs);
      this.#told.push({ id, kind, from, to: node, sentUs: trueUs - delayUs, delayUs, fate: 'received' });
      const key = `${from}/${node}/${event.sentLamport}`;
      if (!this.#open.delete(key)) this.#early.set(key, trueUs);
      return;
    }
    const to = Number(event.to);
    const key = `${node}/${to}/${lamport}`;
    if (what === 'message.sent') {
      this.#last.set(node, key);
      if (!this.#early.delete(key)) this.#open.set(key, { id, kind, from: node, to, sentUs: trueUs });
    } else if (what === 'message.dropped') {
      // Its link judges a message in the same step in which it was sent.
      this.#open.delete(this.#last.get(node) ?? '');
      this.#told.push({ id, kind, from: node, to, sentUs: trueUs, delayUs: 0, fate: event.why === 'cut' ? 'cut' : 'lost' });
    } else if (what === 'message.unanswered') {
      const [found, sent] = [...this.#open].find(([, open]) => open.from === node && open.to === to && open.kind === kind) ?? [];
      if (found !== undefined) this.#open.delete(found);
      const sentUs = sent?.sentUs ?? trueUs;
      this.#told.push({ id, kind, from: node, to, sentUs, delayUs: trueUs - sentUs, fate: 'unanswered' });
    }
  }

  /** Closes a batch: everybody has told everything up to `atUs`. */
  tick(atUs: number): void {
    for (const [key, message] of this.#open) {
      if (message.sentUs > atUs - longestWaitUs) break;
      this.#open.delete(key);
      this.#told.push({ ...message, delayUs: 0, fate: 'flying' });
    }
    for (const [key, heardUs] of this.#early) if (heardUs < atUs - keptUs) this.#early.delete(key);
    const last = this.#batches.at(-1);
    if (this.#told.length === 0 || atUs <= (last?.uptoUs ?? 0)) return;
    const allowed = Math.min(mostInSecond, this.#allowed + Math.floor((mostInSecond * (atUs - (last?.uptoUs ?? 0))) / 1e6));
    this.#allowed = Math.max(0, allowed - this.#told.length);
    const told = this.#told.length <= allowed ? this.#told : rarestFirst(this.#told);
    const more = new Map<string, number>();
    for (const { from, to } of told.slice(allowed)) more.set(`${from}/${to}`, (more.get(`${from}/${to}`) ?? 0) + 1);
    this.#batches.push({ uptoUs: atUs, told: told.slice(0, allowed), more });
    this.#told = [];
    if ((this.#batches[0]?.uptoUs ?? atUs) < atUs - 1.1 * keptUs) this.#batches = this.#batches.filter(({ uptoUs }) => uptoUs >= atUs - keptUs);
  }

  /** What was told after `sinceUs`, as far as one frame has room for it; nothing where there is nothing new. */
  after(sinceUs: number): Pick<MessagesFrame, 'uptoUs' | 'kinds' | 'rows' | 'more'> | undefined {
    const batches: Batch[] = [];
    let size = 0;
    // Nearly all who ask know all but the newest.
    for (let i = this.#batches.findLastIndex(({ uptoUs }) => uptoUs <= sinceUs) + 1; i < this.#batches.length && size < mostInFrame; i++) {
      const batch = this.#batches[i] as Batch;
      batches.push(batch);
      size += batch.told.length;
    }
    const last = batches.at(-1);
    if (last === undefined) return undefined;
    const told = batches.flatMap((batch) => batch.told);
    const kinds = [...new Set(told.map(({ kind }) => kind))];
    const row = (message: Told): readonly number[] =>
      columns.map((column) => (column === 'kind' ? kinds.indexOf(message.kind) : column === 'fate' ? fates.indexOf(message.fate) : message[column]));
    const more = batches.flatMap((batch) => [...batch.more].flatMap(([link, n]) => [...link.split('/').map(Number), n]));
    return { uptoUs: last.uptoUs, kinds, rows: told.flatMap(row), more };
  }
}

function rarestFirst(told: readonly Told[]): Told[] {
  const counts = new Map<string, number>();
  for (const { kind } of told) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return told.toSorted((a, b) => (counts.get(a.kind) ?? 0) - (counts.get(b.kind) ?? 0));
}
