/** Lays out messages by Lamport time: if one event happened before another, it is drawn to the left of it. */
import { stampEvents } from '../../data/analysis/logical-time.ts';
import type { Viewport } from '../../data/playback/viewport.ts';
import { type Arrow, type MessageSource, type Row, shownBetween } from './scene.ts';

export interface LamportLabel {
  readonly row: Row;
  readonly x: number;
  readonly time: number;
}
export interface LogicalScene {
  readonly arrows: readonly Arrow[];
  readonly counts: readonly LamportLabel[];
}

/** With more messages than this, the timestamp labels do not fit. */
const maxMessages = 40;
const margin = 24;
const maxSpacingPx = 64;

/** Lays out the last messages in `view` up to `atUs`. A message that is received later is shown as in transit. */
export function logicalScene(view: Viewport, atUs: number, rows: readonly Row[], source: MessageSource): LogicalScene {
  const toUs = Math.min(atUs, view.fromUs + view.width * view.usPerPx);
  const shown = shownBetween(source, view.fromUs, toUs)
    .filter(({ sentUs }) => sentUs >= view.fromUs)
    .slice(-maxMessages);
  const events = stampEvents(shown, toUs);
  const lastTime = Math.max(1, ...events.map(({ lamport }) => lamport));
  const spacing = Math.min(maxSpacingPx, (view.width - 2 * margin) / lastTime);
  const x = (time: number): number => margin + time * spacing;
  const rowOf = new Map(rows.map((row) => [row.id, row]));
  const counts: LamportLabel[] = [];
  const arrows: Arrow[] = [];
  for (const event of events.filter(({ send }) => send === undefined)) {
    const { message, lamport: time } = event;
    const from = rowOf.get(message.from);
    const to = rowOf.get(message.to);
    if (from === undefined || to === undefined) continue;
    const arrived = events.find(({ send }) => send === event)?.lamport;
    counts.push({ row: from, x: x(time), time });
    if (arrived !== undefined) counts.push({ row: to, x: x(arrived), time: arrived });
    const outcome = message.outcome === 'received' && arrived === undefined ? 'flying' : message.outcome;
    arrows.push({
      message: outcome === message.outcome ? message : { ...message, outcome },
      from: [x(time), from.y],
      to: [x(arrived ?? time + 1), to.y],
    });
  }
  return { arrows, counts };
}
