/**
 * What each node is at, and since when: bars on the node's lane, from an instant until another.
 *
 * They are read off the events, which are exact to the microsecond, and off the pictures where events are missing: a node that is
 * killed tells nothing, and a page that comes late has not heard who was elected.
 */

import { isNote } from '../../../shared/history.ts';
import type { ConsoleEvent, StateView } from '../../console/protocol/live-frames.ts';
import { worded } from '../text/faults.ts';
import { term, token } from '../text/format.ts';
import { lastUpTo, rememberedUs } from './series.ts';

export const barKinds = ['up', 'leads', 'election', 'round', 'wanted', 'held', 'lapsed', 'stalled'] as const;
export type BarKind = (typeof barKinds)[number];

export interface Bar {
  readonly kind: BarKind;
  readonly node: number;
  fromUs: number;
  /** Infinite while it lasts. */
  toUs: number;
  label: string;
}

/** Pictures tell of these as well, and so whether they go on. */
const pictured: ReadonlySet<BarKind> = new Set(['up', 'leads']);

/** Something that an operator did to the cluster. */
export interface Fault {
  readonly verb: string;
  readonly label: string;
  readonly fromUs: number;
  toUs: number;
}

/** All but being up end with the process. */
const beginning = (bar: Bar): number => bar.fromUs;

export class Lanes {
  readonly #bars = new Map<number, Map<BarKind, Bar[]>>();
  /** Which start of each node the newest bar of being up belongs to. */
  readonly #incarnations = new Map<number, number | null>();
  version = 0;
  /** What was done to links, from when until when, as far as pictures told of it: by its number. */
  readonly faults = new Map<number, Fault>();
  /** The instant of the newest event taken: a page that has just come takes those of the last minutes first. */
  uptoUs = 0;
  /** The number of the newest event taken, and of the one from which on they tell of the present. */
  #taken = 0;
  #present = 0;

  /** A page has just come, and what it is told before event `seq` is past: whatever began then may be over long ago. */
  catchUp(seq: number): void {
    this.#taken = 0;
    this.#present = seq;
  }

  bars(node: number, kind: BarKind): readonly Bar[] {
    return this.#bars.get(node)?.get(kind) ?? [];
  }

  /** Those that reach into a span of true time. A node is at one thing of a kind at a time, so that they follow each other. */
  between(node: number, kind: BarKind, sinceUs: number, toUs: number): readonly Bar[] {
    const bars = this.bars(node, kind);
    return bars
      .slice(Math.max(0, lastUpTo(bars, sinceUs, beginning)), lastUpTo(bars, toUs, beginning) + 1)
      .map((bar) => this.#asKnown(bar))
      .filter((bar) => bar.toUs > sinceUs);
  }

  /** What of a kind a node is at, at an instant. */
  at(node: number, kind: BarKind, atUs: number): Bar | undefined {
    const bars = this.bars(node, kind);
    const bar = bars[lastUpTo(bars, atUs, beginning)];
    return bar !== undefined && atUs < this.#asKnown(bar).toUs ? bar : undefined;
  }

  /** While the past is still being told, nobody knows of what lasts that it did so for longer than that tells. */
  #asKnown(bar: Bar): Bar {
    const isOpen = bar.toUs === Number.POSITIVE_INFINITY && !pictured.has(bar.kind);
    return isOpen && this.#taken < this.#present ? { ...bar, toUs: this.uptoUs } : bar;
  }

  clear(): void {
    this.#bars.clear();
    this.faults.clear();
  }

  /**
   * Makes good what no event told. A start of a node is numbered by the wall clock, which is `wallUs` ahead of true time, and so tells when
   * it was.
   */
  see(
    { leader: leads, nodes, elections: { last }, faults }: Pick<StateView, 'leader' | 'nodes' | 'elections' | 'faults'>,
    atUs: number,
    wallUs: number,
  ): void {
    for (const [id, fault] of this.faults) {
      if (fault.toUs === Number.POSITIVE_INFINITY && !faults.some((one) => one.id === id)) fault.toUs = atUs;
      if (fault.toUs < atUs - rememberedUs) this.faults.delete(id);
    }
    // What is in force is told once a second.
    for (const { id, verb, args, sinceUs } of faults)
      if (!this.faults.has(id))
        this.faults.set(id, { verb, label: worded({ verb, args }, leads), fromUs: Math.min(atUs, sinceUs), toUs: Number.POSITIVE_INFINITY });
    for (const { id, name, up, leader, term: led, incarnation } of nodes) {
      if (!up) this.#end(id, atUs);
      else {
        const startUs = (incarnation ?? 0) - wallUs;
        this.#alive(id, incarnation, this.bars(id, 'up').length === 0 && startUs > 0 ? Math.min(atUs, startUs) : atUs);
        const ledSinceUs = last !== null && last.term === led ? last.beganUs + last.durationUs : atUs;
        if (leader === name) this.#open(id, 'leads', Math.min(atUs, ledSinceUs), `term ${term(led)}`);
        else if (leader !== null) this.#leadsNoMore(id, atUs);
      }
    }
  }

  take(event: ConsoleEvent): void {
    const { node, kind, trueUs } = event;
    this.version += 1;
    this.uptoUs = trueUs;
    this.#taken = event.seq;
    if ((!isNote(kind) && kind !== 'node.started') || kind === 'node.heard') this.#alive(node, event.incarnation, trueUs);
    switch (kind) {
      case 'node.started':
        this.#started(node, event.incarnation, trueUs);
        break;
      case 'node.silent':
      case 'node.stopped':
        this.#end(node, trueUs);
        break;
      case 'heartbeat.stalled':
        this.#push({ kind: 'stalled', node, fromUs: trueUs - Number(event.gap), toUs: trueUs, label: 'stood still' });
        break;
      case 'election.started':
        this.#open(node, 'election', trueUs, '');
        break;
      case 'election.elected':
        this.#close(node, 'election', trueUs);
        if (event.leader === node) this.#open(node, 'leads', trueUs, `term ${(event.term as { readonly number?: number }).number}`);
        else this.#leadsNoMore(node, trueUs);
        break;
      case 'election.stepped-down':
        this.#leadsNoMore(node, trueUs);
        break;
      case 'berkeley.round-started':
        this.#open(node, 'round', trueUs, `round ${event.round}`);
        break;
      case 'berkeley.round-finished':
      case 'berkeley.round-refused':
        this.#close(node, 'round', trueUs);
        break;
      case 'mutex.requested':
        this.#open(node, 'wanted', trueUs, '');
        break;
      case 'mutex.entered':
        this.#close(node, 'wanted', trueUs);
        this.#open(node, 'held', trueUs, tokenOf(event.token));
        break;
      case 'mutex.lapsed':
        this.#open(node, 'lapsed', trueUs, 'lease over');
        break;
      case 'mutex.exited':
        this.#close(node, 'held', trueUs);
        this.#close(node, 'lapsed', trueUs);
        break;
    }
  }

  /** A node that says something is up, and was so before as far as nothing else is known. */
  #alive(node: number, incarnation: number | null, atUs: number): void {
    const last = this.bars(node, 'up').at(-1);
    if (last === undefined || atUs > last.toUs) {
      // A process that stood still goes on with what it was at.
      if (last !== undefined && this.#incarnations.get(node) === incarnation)
        for (const kind of barKinds) {
          const bar = this.bars(node, kind).at(-1);
          if (kind !== 'up' && bar?.toUs === last.toUs) this.#push({ ...bar, fromUs: atUs, toUs: Number.POSITIVE_INFINITY });
        }
      this.#push({ kind: 'up', node, fromUs: atUs, toUs: Number.POSITIVE_INFINITY, label: '' });
      this.#incarnations.set(node, incarnation);
    } else if (last.label === '') last.fromUs = Math.min(last.fromUs, atUs);
  }

  /** One that was seen to be up may tell later when it started. */
  #started(node: number, incarnation: number, atUs: number): void {
    const last = this.bars(node, 'up').at(-1);
    const isSame = this.#incarnations.get(node) === incarnation || (last?.fromUs ?? 0) >= atUs;
    if (last?.toUs === Number.POSITIVE_INFINITY && isSame) Object.assign(last, { fromUs: atUs, label: 'started' });
    else {
      this.#end(node, atUs);
      this.#push({ kind: 'up', node, fromUs: atUs, toUs: Number.POSITIVE_INFINITY, label: 'started' });
    }
    this.#incarnations.set(node, incarnation);
  }

  /** A page that comes late is told of the past after the first pictures: what lasts may have begun earlier than was known, or after something else. */
  #open(node: number, kind: BarKind, atUs: number, label: string): void {
    const last = this.bars(node, kind).at(-1);
    const lasting = last?.toUs === Number.POSITIVE_INFINITY ? last : undefined;
    if (lasting?.label === label && lasting.fromUs <= atUs) return;
    this.#close(node, kind, atUs);
    if (lasting === undefined || lasting.fromUs <= atUs) this.#push({ kind, node, fromUs: atUs, toUs: Number.POSITIVE_INFINITY, label });
    else if (lasting.label === label) lasting.fromUs = atUs;
    else this.#push({ kind, node, fromUs: atUs, toUs: lasting.fromUs, label });
  }

  /** Also what a picture has ended already, which tells of an end later than the event does. */
  #close(node: number, kind: BarKind, atUs: number): void {
    const bars = this.bars(node, kind);
    const bar = bars[lastUpTo(bars, atUs, beginning)];
    if (bar !== undefined && bar.toUs > atUs) bar.toUs = atUs;
  }

  /** A round that it had begun is given up without a word. */
  #leadsNoMore(node: number, atUs: number): void {
    this.#close(node, 'leads', atUs);
    this.#close(node, 'round', atUs);
  }

  /** The process is gone, and with it all that it was at. */
  #end(node: number, atUs: number): void {
    for (const kind of barKinds) {
      const last = this.bars(node, kind).at(-1);
      // A picture tells late that a node is gone, and the history from when on nothing was heard of it.
      if (last !== undefined && last.toUs > atUs && atUs >= last.fromUs) last.toUs = atUs;
    }
  }

  #push(bar: Bar): void {
    const lane = this.#bars.get(bar.node) ?? new Map<BarKind, Bar[]>();
    const bars = lane.get(bar.kind) ?? [];
    this.#bars.set(bar.node, lane.set(bar.kind, bars));
    bars.splice(lastUpTo(bars, bar.fromUs, beginning) + 1, 0, bar);
    const old = bars.findIndex(({ toUs }) => toUs > bar.fromUs - rememberedUs);
    if (old > 50) bars.splice(0, old);
  }
}

function tokenOf(value: unknown): string {
  const { term: of, count } = (value ?? {}) as {
    readonly term?: { readonly number: number; readonly node: number; readonly incarnation: number };
    readonly count?: number;
  };
  return of === undefined ? '' : token(`${of.number}.${of.node}.${of.incarnation}/${count}`);
}
