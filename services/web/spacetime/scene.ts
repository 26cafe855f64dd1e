/**
 * What the space-time diagram shows of one span of true time: lanes, bars, messages and the seconds of each node's own clock, as places
 * in pixels. True time runs to the right and every node has a lane (Lamport 1978, figure 1, turned).
 */
import type { Bar, BarKind, Lanes } from '../history/lanes.ts';
import type { Message, Messages } from '../history/messages.ts';
import type { Moments } from '../history/moments.ts';
import { instantAt, type View, xOf } from '../playback/viewport.ts';

export interface Row {
  readonly id: number;
  readonly name: string;
  readonly hue: number;
  /** Of the lane's line. */
  readonly y: number;
}

export interface Source {
  readonly messages: Messages;
  readonly lanes: Lanes;
  readonly moments: Moments;
  /** The wall clock minus true time. */
  readonly wallUs: number;
}

export interface Arrow {
  readonly message: Message;
  readonly from: readonly [x: number, y: number];
  readonly to: readonly [x: number, y: number];
}
export interface Span {
  readonly bar: Bar;
  readonly row: Row;
  readonly from: number;
  readonly to: number;
  /** Two nodes were inside at once. */
  readonly overlaps: boolean;
}
export interface Second {
  readonly x: number;
  readonly row: Row;
  readonly isWhole: boolean;
}
/** While something done to the cluster was in force. */
export interface Spell {
  readonly from: number;
  readonly to: number;
  readonly label: string;
  readonly isCut: boolean;
  /** On which line its name stands, from the top: those that begin close to each other have a line each. */
  readonly level: number;
}
export interface Scene {
  readonly spells: readonly Spell[];
  readonly spans: readonly Span[];
  readonly arrows: readonly Arrow[];
  /** How many arrows there will be once all of its time is told, judged by as long a time before: it decides how much detail is drawn. */
  readonly crowd: number;
  readonly seconds: readonly Second[];
}

/** What stands on a lane, the undermost first. */
const drawn: readonly BarKind[] = ['up', 'stalled', 'leads', 'election', 'round', 'wanted', 'held', 'lapsed'];
/** Own seconds are no closer to each other than this. */
const apart = 20;
const second = 1_000_000;
/** In which a clock moves on by so much more or less than true time was set, and shows no seconds in between. */
const jumpUs = 20_000;
/** The room for the name of a fault, in pixels. */
export const widestLabel = 300;

/** Seconds left of `sinceX` may be left out. */
export function sceneOf(view: View, rows: readonly Row[], source: Source, sinceX = 0): Scene {
  const toUs = view.fromUs + view.width * view.usPerPx;
  const sinceUs = instantAt(view, Math.max(0, sinceX - apart));
  const spans = rows.flatMap((row) => drawn.flatMap((kind) => spansOf(view, row, barsOf(source, row.id, kind, view.fromUs, toUs))));
  const arrows = arrowsOf(view, rows, source.messages);
  // The tiles in which messages begin and end are as crowded as those beside them.
  const lastsUs = toUs - view.fromUs;
  const toldUs = Math.max(source.messages.firstUs + lastsUs, Math.min(toUs, source.messages.uptoUs));
  const crowd = Math.max(arrows.length, source.messages.countBetween(toldUs - lastsUs, toldUs));
  return { spells: spellsOf(view, source.lanes), spans: overlapping(spans), arrows, crowd, seconds: secondsOf(view, sinceUs, toUs, rows, source) };
}

/** Levels are given among all faults that are known, so that a name has the same one in each tile that it reaches into. */
function spellsOf(view: View, { faults }: Lanes): readonly Spell[] {
  /** On each level, where the last name ends. */
  const taken: number[] = [];
  const spells = [...faults.values()].map(({ verb, label, fromUs, toUs }) => {
    const from = xOf(view, fromUs);
    const free = taken.findIndex((end) => end <= from);
    const level = free === -1 ? taken.length : free;
    taken[level] = from + widestLabel;
    return { from, to: Math.min(xOf(view, toUs), view.width + 100), label, isCut: verb === 'partition', level };
  });
  return spells.filter(({ from, to }) => Math.max(to, from + widestLabel) > 0 && from < view.width);
}

export function arrowsOf(view: View, rows: readonly Row[], messages: Messages): readonly Arrow[] {
  const rowOf = new Map(rows.map((row) => [row.id, row]));
  const arrows: Arrow[] = [];
  for (const message of messages.between(view.fromUs, view.fromUs + view.width * view.usPerPx)) {
    const from = rowOf.get(message.from);
    const to = rowOf.get(message.to);
    const arrivedUs = message.sentUs + message.delayUs;
    if (from !== undefined && to !== undefined && arrivedUs >= view.fromUs)
      arrows.push({ message, from: [xOf(view, message.sentUs), from.y], to: [xOf(view, arrivedUs), to.y] });
  }
  return arrows;
}

/** A node tells what it did ten times a second. What it did since then is lost when it is killed. */
const untoldUs = 200_000;

/** A lane goes on beyond the last word of its node, up to the last message that others have had from it. */
function barsOf({ lanes, messages }: Source, node: number, kind: BarKind, fromUs: number, toUs: number): readonly Bar[] {
  if (kind !== 'up') return lanes.between(node, kind, fromUs, toUs);
  return lanes.between(node, kind, fromUs - untoldUs, toUs).map((bar) => {
    const last = messages.all.between(bar.toUs, bar.toUs + untoldUs).findLast(({ from, sentUs }) => from === node && !lanes.at(node, kind, sentUs));
    return last === undefined ? bar : { ...bar, toUs: last.sentUs };
  });
}

const spansOf = (view: View, row: Row, bars: readonly Bar[]): readonly Span[] =>
  bars.map((bar) => ({ bar, row, from: xOf(view, bar.fromUs), to: Math.min(xOf(view, bar.toUs), view.width + 100), overlaps: false }));

function overlapping(spans: readonly Span[]): readonly Span[] {
  const held = spans.filter(({ bar }) => bar.kind === 'held').sort((a, b) => a.bar.fromUs - b.bar.fromUs);
  const overlaps = new Set<Span>();
  /** Of those that began earlier, the one that ends last. */
  let longest: Span | undefined;
  for (const span of held) {
    if (longest !== undefined && span.bar.fromUs < longest.bar.toUs && span.row !== longest.row) overlaps.add(span).add(longest);
    if (longest === undefined || span.bar.toUs > longest.bar.toUs) longest = span;
  }
  return overlaps.size === 0 ? spans : spans.map((span) => (overlaps.has(span) ? { ...span, overlaps: true } : span));
}

/** Where each clock itself shows a whole second, or a part of one where there is room: clocks in step show it above each other. */
function secondsOf(view: View, sinceUs: number, toUs: number, rows: readonly Row[], { moments, wallUs }: Source): readonly Second[] {
  const each = [second, second / 10, second / 100, second / 1_000].findLast((us) => us / view.usPerPx >= apart);
  if (each === undefined) return [];
  const seconds: Second[] = [];
  const shown = moments.between(sinceUs, toUs);
  for (const [i, before] of shown.entries()) {
    const after = shown[i + 1];
    if (after === undefined) break;
    for (const row of rows) {
      const from = before.state.nodes.find(({ id }) => id === row.id)?.clock.clockUs;
      const to = after.state.nodes.find(({ id }) => id === row.id)?.clock.clockUs;
      const passed = after.atUs - before.atUs;
      if (from == null || to == null || Math.abs(to - from - passed) > jumpUs) continue;
      for (let at = Math.ceil((wallUs + from) / each) * each; at < wallUs + to; at += each) {
        const x = xOf(view, before.atUs + ((at - wallUs - from) / (to - from)) * passed);
        seconds.push({ x, row, isWhole: Math.round(at) % second === 0 });
      }
    }
  }
  return seconds;
}
