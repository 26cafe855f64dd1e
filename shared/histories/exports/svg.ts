/**
 * A space-time diagram as SVG, for slides and papers. True time runs to the right, and each node has a lane (a
 * horizontal line).
 */

import { displayNameOf, fullNameOf } from '../../core/message-names.ts';
import { isSilent } from '../../core/node-state.ts';
import { formatElapsed } from '../../core/text/duration.ts';
import { shortLabel } from '../../core/text/printable.ts';
import { type BarKind, Bars } from '../../diagrams/bars.ts';
import { drawFigure, type LegendEntry, type Tick } from '../../diagrams/figure.ts';
import { type Outcome, outcomeIn } from '../../diagrams/outcomes.ts';
import { niceStep } from '../../diagrams/scale.ts';
import { type TimeAxis, timeAxisOf } from '../../diagrams/time-axis.ts';
import type { ArrowStyle, Bar, Layout } from '../../diagrams/types.ts';
import { familyOfMessage, messageFamilies } from '../../runtime/node/catalogue.ts';
import { addStarts, addStops } from '../replay/inferred-events.ts';
import { type Excerpt, type ExportResult, inDisplayOrder } from './excerpt.ts';

/** Lengths are in pixels. */
export const plotWidth = 1_200;
const laneHeight = 44;
const minTickDistance = 90;
const maxLabelLength = 32;
/** With more messages than this, the arrows overlap too much to be read. */
const maxLegibleArrows = 2_500;

/** Up to this many messages have space for their names. */
const maxNamedArrows = 60;
/** A narrower arrow cannot be told from its answer. */
const minArrowWidth = 4;

/** In drawing order: a later kind covers an earlier one. */
const activityTitles: Readonly<Record<Activity['kind'], string>> = {
  down: 'down',
  paused: 'paused',
  unreachable: 'unreachable',
  elects: 'in an election',
  polls: 'Berkeley round',
  waits: 'wants the lock',
  leads: 'leader',
  inside: 'holds the lock',
  expired: 'lease expired',
};

const activityKinds = Object.keys(activityTitles);

type Activity = Pick<Bar, 'kind' | 'node' | 'fromUs'> & { readonly untilUs: number };

const drawnKinds = [
  ['election', 'elects'],
  ['round', 'polls'],
  ['wanted', 'waits'],
  ['leads', 'leads'],
  ['held', 'inside'],
  ['lapsed', 'expired'],
] as const;

/** The figure draws the times in which a node does not run. A node is down until its first start. */
function activitiesOf(bars: Bars, node: number): readonly Activity[] {
  const runs = bars.bars(node, 'up');
  const absences = [undefined, ...runs].flatMap((run, i): readonly Activity[] => {
    const fromUs = run?.toUs ?? -Infinity;
    const untilUs = runs[i]?.fromUs ?? Infinity;
    return fromUs < untilUs
      ? [{ kind: isSilent(run?.stateAfter) ? run.stateAfter : 'down', node, fromUs, untilUs }]
      : [];
  });
  const draw = (kind: BarKind, drawn: Activity['kind']): readonly Activity[] =>
    bars.bars(node, kind).map(({ fromUs, toUs }) => ({ kind: drawn, node, fromUs, untilUs: toUs }));
  const stalls = draw('stalled', 'paused').filter((stall) =>
    absences.every(({ fromUs, untilUs }) => untilUs <= stall.fromUs || fromUs >= stall.untilUs),
  );
  return [...absences, ...stalls, ...drawnKinds.flatMap(([kind, drawn]) => draw(kind, drawn))];
}

export function exportSvg(excerpt: Excerpt): ExportResult {
  const { fromUs, untilUs, keepsMessage = () => true } = excerpt;
  const lanes = inDisplayOrder(excerpt.nodes).map(({ id, name, role }, i) => ({
    id,
    label: shortLabel(name, maxLabelLength),
    hue: role === 'ledger' ? 0 : (i % 12) + 1,
  }));
  const ids = lanes.map(({ id }) => id);
  const history = addStarts(addStops(excerpt.events), excerpt.nodes);
  const bars = new Bars();
  for (const event of history) bars.addEvent(event);
  const activities = ids
    .flatMap((id) => activitiesOf(bars, id))
    .filter((activity) => activity.untilUs > fromUs && activity.fromUs <= untilUs)
    .toSorted((a, b) => activityKinds.indexOf(a.kind) - activityKinds.indexOf(b.kind));
  const arrows = history
    .flatMap(outcomeIn)
    .map((arrow) => ({ ...arrow, kind: fullNameOf(arrow.message) }))
    .filter(({ kind, sentUs, endUs }) => endUs >= fromUs && sentUs <= untilUs && keepsMessage(kind))
    .filter(({ from, to }) => ids.includes(from) && ids.includes(to));
  const hasNames = arrows.length <= maxNamedArrows;
  const shortened = hasNames ? shortenedAxisOf(excerpt, arrows) : undefined;
  const xOf = shortened?.xOf ?? ((atUs: number) => ((atUs - fromUs) / Math.max(1, untilUs - fromUs)) * plotWidth);
  const ticks = shortened === undefined ? secondTicks(excerpt) : ticksAfterGaps(excerpt, shortened);

  const families = messageFamilies.filter((family) => arrows.some(({ kind }) => familyOfMessage(kind) === family));
  // The clocks send messages all the time, which would hide those of an election or a lock.
  const styleOf = (family: (typeof families)[number]): ArrowStyle => ({
    outcome: 'received',
    head: families.indexOf(family),
    isFaint: family === 'clock' && families.length > 1,
  });
  const layout: Layout = {
    lanes,
    width: plotWidth,
    marks: [],
    arrows: arrows.map(({ kind, outcome, from, to, sentUs, endUs }) => ({
      ...(outcome === 'received' ? styleOf(familyOfMessage(kind)) : { outcome: 'lost' }),
      from,
      to,
      fromX: xOf(sentUs),
      toX: xOf(endUs),
      label: hasNames ? shortLabel(displayNameOf(kind).replace(/^.*\./, '').toUpperCase(), maxLabelLength) : '',
      title: `${displayNameOf(kind)}, ${outcome}`,
    })),
    bars: activities.map(({ kind, node, ...span }) => ({
      kind,
      node,
      fromX: Math.max(0, xOf(span.fromUs)),
      // A very short state must still be visible.
      toX: Math.min(plotWidth, Math.max(xOf(span.untilUs), xOf(span.fromUs) + 1)),
      title: activityTitles[kind],
    })),
  };
  const legend: LegendEntry[] = families.map((family) => ({ text: family, sample: styleOf(family) }));
  if (arrows.some(({ outcome }) => outcome !== 'received'))
    legend.push({ text: 'not delivered', sample: { outcome: 'lost' } });
  for (const kind of new Set(activities.map(({ kind }) => kind)))
    legend.push({
      text: kind === 'paused' ? 'paused (drawn from its last event)' : activityTitles[kind],
      sample: kind,
    });
  const gaps = shortened?.gaps.map((gap) => ({ fromX: xOf(gap.fromUs), toX: xOf(gap.untilUs) })) ?? [];
  if (gaps.length > 0) legend.push({ text: 'shaded: time is shortened' });

  const text = drawFigure(layout, {
    height: laneHeight * lanes.length,
    fontSize: 11,
    legend,
    ticks,
    shortened: gaps,
  });
  if (arrows.length <= maxLegibleArrows) return { text };
  return {
    text,
    warning: `The diagram has all ${arrows.length} messages, which is too many to read. Choose a shorter span.`,
  };
}

/** Returns an axis that shortens the periods without messages, if every arrow would otherwise be a vertical line. */
function shortenedAxisOf({ fromUs, untilUs }: Excerpt, arrows: readonly Outcome[]): TimeAxis | undefined {
  const longestUs = Math.max(0, ...arrows.map(({ sentUs, endUs }) => endUs - sentUs));
  if (longestUs === 0 || (longestUs / (untilUs - fromUs)) * plotWidth >= minArrowWidth) return undefined;
  const spans = arrows.map(({ sentUs, endUs }) => ({
    fromUs: Math.max(fromUs, sentUs),
    untilUs: Math.min(untilUs, endUs),
  }));
  return timeAxisOf([...spans, { fromUs, untilUs: fromUs }, { fromUs: untilUs, untilUs }], plotWidth);
}

function ticksAfterGaps({ events, fromUs }: Excerpt, { xOf, gaps }: TimeAxis): readonly Tick[] {
  const ticks: Tick[] = [];
  for (const atUs of [fromUs, ...gaps.map(({ untilUs }) => untilUs)])
    if (xOf(atUs) - (ticks.at(-1)?.x ?? -plotWidth) > minTickDistance * 0.6)
      ticks.push({ x: xOf(atUs), text: formatElapsed(atUs - (events[0]?.trueUs ?? fromUs)) });
  return ticks;
}

/** Ticks at multiples of 1, 2 or 5 times a power of ten. */
function secondTicks({ events, fromUs, untilUs }: Excerpt): readonly Tick[] {
  const originUs = events[0]?.trueUs ?? fromUs;
  const usPerPixel = Math.max(1, untilUs - fromUs) / plotWidth;
  const stepUs = Math.max(1, niceStep(minTickDistance * usPerPixel));
  const ticks: Tick[] = [];
  for (let us = Math.ceil((fromUs - originUs) / stepUs) * stepUs; originUs + us <= untilUs; us += stepUs)
    ticks.push({ x: (originUs + us - fromUs) / usPerPixel, text: `${us / 1e6} s` });
  return ticks;
}
