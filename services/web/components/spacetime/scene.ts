/**
 * Lays out one span of true time for the space-time diagram, in pixels. True time runs to the right, and every node has
 * a horizontal line, its lane (Lamport 1978, figure 1, rotated). Bars along a lane show the node's activities, and
 * marks show the seconds of the node's own clock. Arrows show messages.
 */
import { drawnBars } from '../../data/history/drawn-bars.ts';
import type { Bar, BarKind, Lanes } from '../../data/history/lanes.ts';
import type { Message, Messages } from '../../data/history/messages.ts';
import type { SnapshotHistory } from '../../data/history/snapshots.ts';
import { instantAt, type Viewport, xOf } from '../../data/playback/viewport.ts';
import { type Family, families, familyOf } from '../../styles/message-style.ts';

export interface Row {
  readonly id: number;
  readonly name: string;
  readonly hue: number;
  /** The y of the lane's line. */
  readonly y: number;
}

export interface Source {
  readonly messages: Messages;
  readonly lanes: Lanes;
  readonly snapshots: SnapshotHistory;
  /** The wall clock minus true time. */
  readonly wallUs: number;
  /**
   * The families of messages to draw, such as `election`. The bars and marks of the other families are left out too.
   */
  readonly families: readonly Family[];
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
  /** True if another node was in the critical section at the same time. */
  readonly overlaps: boolean;
}
export interface SecondMark {
  readonly x: number;
  readonly row: Row;
  readonly isWhole: boolean;
}
/** The time span during which an injected fault was active. */
export interface FaultBand {
  readonly from: number;
  readonly to: number;
  readonly label: string;
  readonly isPartition: boolean;
}
export interface Scene {
  readonly faults: readonly FaultBand[];
  readonly spans: readonly Span[];
  readonly arrows: readonly Arrow[];
  /**
   * The number of arrows expected once all events of this span have arrived, estimated from an earlier span of equal
   * length. It sets the level of detail.
   */
  readonly expectedArrows: number;
  readonly seconds: readonly SecondMark[];
}

/** The kinds of bar on a lane, in painting order. */
const barOrder: readonly BarKind[] = ['up', 'stalled', 'leads', 'election', 'round', 'wanted', 'held', 'lapsed'];
/** The family of each kind of bar that is hidden together with its family. The other kinds are always drawn. */
const barFamilies: Readonly<Partial<Record<BarKind, Family>>> = {
  round: 'clock',
  wanted: 'lock',
  held: 'lock',
  lapsed: 'lock',
};
/** The minimum distance between two neighbouring marks of a clock's seconds, in pixels. */
const minMarkGapPx = 20;
const second = 1_000_000;
/**
 * If a clock's progress between two snapshots differs from that of true time by more than this, the clock has jumped.
 * It gets no marks there.
 */
const jumpUs = 20_000;

/** Marks of the clocks' seconds may be omitted to the left of `sinceX`. */
export function sceneOf(view: Viewport, rows: readonly Row[], source: Source, sinceX = 0): Scene {
  const toUs = view.fromUs + view.width * view.usPerPx;
  const sinceUs = instantAt(view, Math.max(0, sinceX - minMarkGapPx));
  const kinds = barOrder.filter(
    (kind) => barFamilies[kind] === undefined || source.families.includes(barFamilies[kind]),
  );
  const spans = rows.flatMap((row) =>
    kinds.flatMap((kind) => spansOf(view, row, drawnBars(source, row.id, kind, view.fromUs, toUs))),
  );
  const arrows = arrowsOf(view, rows, source);
  // The diagram is painted in tiles. The first and last tiles are only partly filled with messages. So count in an
  // equally long span that is completely filled, to give those tiles the same level of detail as their neighbours.
  const durationUs = toUs - view.fromUs;
  const windowEndUs = Math.max(source.messages.firstUs + durationUs, Math.min(toUs, source.messages.uptoUs));
  const expectedArrows = Math.max(arrows.length, countShown(source, windowEndUs - durationUs, windowEndUs));
  return {
    faults: faultBandsOf(view, source.lanes),
    spans: markOverlaps(spans),
    arrows,
    expectedArrows,
    seconds: source.families.includes('clock') ? secondsOf(view, sinceUs, toUs, rows, source) : [],
  };
}

export type MessageSource = Pick<Source, 'messages' | 'families'>;

/** Returns the messages of the shown families that may be in transit between two instants. */
export const shownBetween = (source: MessageSource, fromUs: number, toUs: number): readonly Message[] =>
  source.messages.between(fromUs, toUs).filter(({ kind }) => source.families.includes(familyOf(kind)));

const countShown = (source: MessageSource, fromUs: number, toUs: number): number =>
  source.families.length === families.length
    ? source.messages.countBetween(fromUs, toUs)
    : shownBetween(source, fromUs, toUs).filter(({ sentUs }) => sentUs > fromUs).length;

export const faultBandsOf = (view: Viewport, { faults }: Lanes): readonly FaultBand[] =>
  [...faults.values()].flatMap(({ verb, label, fromUs, toUs }) => {
    const from = xOf(view, fromUs);
    const to = Math.min(xOf(view, toUs), view.width + 100);
    return to > 0 && from < view.width ? { from, to, label, isPartition: verb === 'partition' } : [];
  });

export function arrowsOf(view: Viewport, rows: readonly Row[], source: MessageSource): readonly Arrow[] {
  const rowOf = new Map(rows.map((row) => [row.id, row]));
  const arrows: Arrow[] = [];
  for (const message of shownBetween(source, view.fromUs, view.fromUs + view.width * view.usPerPx)) {
    const from = rowOf.get(message.from);
    const to = rowOf.get(message.to);
    const arrivedUs = message.sentUs + message.delayUs;
    if (from !== undefined && to !== undefined && arrivedUs >= view.fromUs)
      arrows.push({ message, from: [xOf(view, message.sentUs), from.y], to: [xOf(view, arrivedUs), to.y] });
  }
  return arrows;
}

const spansOf = (view: Viewport, row: Row, bars: readonly Bar[]): readonly Span[] =>
  bars.map((bar) => ({
    bar,
    row,
    from: xOf(view, bar.fromUs),
    to: Math.min(xOf(view, bar.toUs), view.width + 100),
    overlaps: false,
  }));

function markOverlaps(spans: readonly Span[]): readonly Span[] {
  const held = spans.filter(({ bar }) => bar.kind === 'held').sort((a, b) => a.bar.fromUs - b.bar.fromUs);
  const overlaps = new Set<Span>();
  /** Of the spans that started earlier, the one that ends last. */
  let longest: Span | undefined;
  for (const span of held) {
    if (longest !== undefined && span.bar.fromUs < longest.bar.toUs && span.row !== longest.row)
      overlaps.add(span).add(longest);
    if (longest === undefined || span.bar.toUs > longest.bar.toUs) longest = span;
  }
  return overlaps.size === 0 ? spans : spans.map((span) => (overlaps.has(span) ? { ...span, overlaps: true } : span));
}

/**
 * The points where each node's clock reads a whole second, or a fraction if there is space. The marks of synchronised
 * clocks line up vertically.
 */
function secondsOf(
  view: Viewport,
  sinceUs: number,
  toUs: number,
  rows: readonly Row[],
  { snapshots: moments, wallUs }: Source,
): readonly SecondMark[] {
  const stepUs = [second, second / 10, second / 100, second / 1_000].findLast(
    (us) => us / view.usPerPx >= minMarkGapPx,
  );
  if (stepUs === undefined) return [];
  const seconds: SecondMark[] = [];
  const shown = moments.between(sinceUs, toUs);
  for (const [i, before] of shown.entries()) {
    const after = shown[i + 1];
    if (after === undefined) break;
    for (const row of rows) {
      const from = before.state.nodes.find(({ id }) => id === row.id)?.clock.clockUs;
      const to = after.state.nodes.find(({ id }) => id === row.id)?.clock.clockUs;
      const elapsedUs = after.atUs - before.atUs;
      if (from == null || to == null || Math.abs(to - from - elapsedUs) > jumpUs) continue;
      for (let at = Math.ceil((wallUs + from) / stepUs) * stepUs; at < wallUs + to; at += stepUs) {
        const x = xOf(view, before.atUs + ((at - wallUs - from) / (to - from)) * elapsedUs);
        seconds.push({ x, row, isWhole: Math.round(at) % second === 0 });
      }
    }
  }
  return seconds;
}
