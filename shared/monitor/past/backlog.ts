/**
 * The past that a new or returning viewer gets before any newer event: the events and the bars of the last minute, and
 * the evidence of the verdicts. The viewer continues those bars with the same code and the same events as the monitor,
 * so all viewers have the same bars.
 */

import type { Evidence } from '../../checkers/verdict.ts';
import { Reclaims } from '../../runtime/sentences/reclaims.ts';
import { toRecord } from '../facts/records.ts';
import type { BacklogView, ConsoleEvent } from '../frames/live-frames.ts';
import type { NodeRecord } from '../nodes/node-record.ts';
import type { Snapshot } from '../snapshot.ts';
import { isShown } from '../viewer-data.ts';
import { ObservedBars } from './observed-bars.ts';

/** The timelines of the web UI show one minute, and its playhead is a little behind the newest snapshot. */
const spanUs = 62_000_000;
const maxEvents = 1_500;
/** This many events are dropped together. */
const surplus = 200;

const keyOf = ({ node, kind, trueUs }: Evidence): string => `${node} ${kind} ${trueUs}`;

export class Backlog {
  readonly bars = new ObservedBars(spanUs);
  #events: ConsoleEvent[] = [];
  /** Each node's last dropped event of each kind. A verdict may cite an election that was won long before. */
  readonly #lastDropped = new Map<string, ConsoleEvent>();
  /** A reclaim can be kept for longer than the events that explain it. */
  readonly #reclaims = new Reclaims();
  /** The events that the verdicts cite as evidence; `undefined` for one that viewers do not get. */
  #cited = new Map<string, ConsoleEvent | undefined>();
  #lastSeq = 0;
  #nowUs = 0;

  /** Takes an event, or a note of the console. `seq` is its number in the console's history. */
  addEvent(entry: ConsoleEvent, seq: number): void {
    this.#lastSeq = seq;
    this.bars.addEvent(entry);
    if (!isShown(entry)) return;
    const event = this.#reclaims.explain(Object.assign(toRecord(entry), { seq }));
    if (this.#events.push(event) >= maxEvents + surplus) this.#prune();
  }

  addSnapshot(nodes: readonly NodeRecord[], { atUs, state }: Snapshot): void {
    this.#nowUs = atUs;
    for (const node of nodes) this.bars.compareWith(node);
    const before = this.#cited;
    this.#cited = new Map();
    for (const item of state.verdicts.flatMap(({ evidence = [], earlier }) => [
      ...evidence,
      ...(earlier?.evidence ?? []),
    ])) {
      const key = keyOf(item);
      this.#cited.set(key, before.has(key) ? before.get(key) : this.#find(item));
    }
  }

  view(): BacklogView {
    this.#prune();
    const recent = this.#events.filter(({ trueUs }) => trueUs >= this.#nowUs - spanUs);
    const cited = [...this.#cited.values()].filter((event) => event !== undefined);
    return {
      lastSeq: this.#lastSeq,
      events: [...new Set([...recent, ...cited])].sort((a, b) => a.seq - b.seq),
      bars: this.bars.save(this.#nowUs),
    };
  }

  /** The order of arrival is not that of true time: each node that connects sends its earlier events. */
  #prune(): void {
    this.#events.sort((a, b) => a.trueUs - b.trueUs);
    for (const event of this.#events.splice(0, this.#events.length - maxEvents))
      this.#lastDropped.set(`${event.node} ${event.kind}`, event);
  }

  #find({ node, kind, trueUs }: Evidence): ConsoleEvent | undefined {
    const matches = (event: ConsoleEvent): boolean =>
      event.trueUs === trueUs && event.node === node && event.kind === kind;
    return this.#events.findLast(matches) ?? [...this.#lastDropped.values()].find(matches);
  }
}
