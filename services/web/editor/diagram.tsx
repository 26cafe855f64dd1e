/** The space-time diagram of a failing run, with the types of the user's messages. It ends at the violation. */
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Failure } from '../../../shared/assignments/types.ts';
import { type Arrow, layOut } from './diagram-layout.ts';

/** Lengths are in pixels. */
const columnWidths = { min: 84, max: 120 };
/** A diagram with few columns or few nodes is stretched towards this size. */
const [fullWidth, fullHeight] = [550, 200];
const laneHeights = { min: 50, max: 72 };
const axisHeight = 18;
const maxColumns = 120;
const maxLabelLength = 16;

const barTitles = { down: 'down', leads: 'leader', inside: 'in the critical section' } as const;
const shorten = (text: string): string => (text.length > maxLabelLength ? `${text.slice(0, maxLabelLength - 1)}…` : text);

const clamp = (value: number, { min, max }: typeof columnWidths): number => Math.min(max, Math.max(min, value));

type Place = readonly [x: number, y: number];
/**
 * The possible positions of a label along its arrow, best first. Arrows cross in the middle, and the arrows of a broadcast start at the same point.
 * So the best position is near the receiver.
 */
const labelFractions = [0.72, 0.28, 0.5];
/** Labels that are this far apart do not touch. */
const labelDistance = 30;

/** Returns the fraction along an arrow at which its label is furthest from the places in `taken`, and adds the label's place to `taken`. */
function placeLabel([x1, y1]: Place, [x2, y2]: Place, taken: Place[]): number {
  const placeAt = (fraction: number): Place => [x1 + (x2 - x1) * fraction, y1 + (y2 - y1) * fraction];
  const roomAt = (fraction: number): number => {
    const [x, y] = placeAt(fraction);
    return taken.reduce((room, other) => Math.min(room, Math.hypot(other[0] - x, other[1] - y)), labelDistance);
  };
  const best = labelFractions.reduce((a, b) => (roomAt(b) > roomAt(a) ? b : a));
  taken.push(placeAt(best));
  return best;
}

export function FailureDiagram({ failure }: { readonly failure: Failure }) {
  const { columns, marks, arrows, bars } = useMemo(() => layOut(failure), [failure]);
  const scroller = useRef<HTMLElement>(null);
  useLayoutEffect(() => scroller.current?.scrollTo({ left: scroller.current.scrollWidth }), [failure]);
  if (marks.length === 0) return null;

  const nodes = failure.scenario.nodes.filter(({ role }) => role === 'member');
  const first = Math.max(0, columns.length - maxColumns);
  const columnWidth = clamp(fullWidth / (columns.length + 1), columnWidths);
  const laneHeight = clamp(fullHeight / nodes.length, laneHeights);
  const xOf = (column: number): number => (Math.min(column, columns.length) - first + 0.5) * columnWidth;
  const yOf = (node: number): number => (nodes.findIndex(({ id }) => id === node) + 0.5) * laneHeight;
  const [endX, plotHeight] = [xOf(columns.length), nodes.length * laneHeight];
  const width = endX + columnWidth / 2;
  const shownBars = bars.filter(({ to }) => to >= first);
  const shownArrows = arrows.filter(({ from, arrival }) => (typeof arrival === 'number' ? arrival : from.column) >= first);

  const shownMarks = marks.filter(({ column }) => column >= first);
  const taken = shownMarks.flatMap(({ node, column, cause, effect }): readonly Place[] => [
    ...(cause === '' ? [] : [[xOf(column), yOf(node) - 12] as const]),
    ...(effect === '' ? [] : [[xOf(column), yOf(node) + 12] as const]),
  ]);

  const drawArrow = ({ from, to, message, arrival }: Arrow) => {
    const [x1, y1] = [xOf(from.column), yOf(from.node)];
    const x2 = arrival === 'late' ? endX : arrival === 'lost' ? x1 + columnWidth * 0.7 : xOf(arrival);
    const y2 = yOf(to);
    const angle = Math.atan2(y2 - y1, x2 - x1);
    const length = Math.hypot(x2 - x1, y2 - y1) - 5;
    return (
      <g class={`message ${typeof arrival === 'number' ? '' : arrival}`} transform={`translate(${x1} ${y1}) rotate(${(angle * 180) / Math.PI})`}>
        <title>{`n${from.node} → n${to}: ${JSON.stringify(message)}`}</title>
        <path class="shaft" d={`M0 0H${length}`} />
        <path d={arrival === 'lost' ? `M${length - 8} -4l8 8m0-8l-8 8` : `M${length - 7} -3.5l7 3.5-7 3.5`} />
        <text x={length * placeLabel([x1, y1], [x2, y2], taken)} y={-3}>
          {shorten(message.type)}
        </text>
      </g>
    );
  };

  return (
    <figure class="failure-diagram">
      <svg class="names" width={34} height={plotHeight} aria-hidden="true">
        {nodes.map(({ id, name }) => (
          <text key={id} x={14} y={yOf(id) + 4} class={failure.nodes.includes(id) ? 'involved' : ''}>
            {name}
          </text>
        ))}
      </svg>
      <section ref={scroller} tabIndex={0} aria-label="Space-time diagram of the failing run">
        <svg width={width} height={plotHeight + axisHeight} role="img" aria-label="Messages between the nodes, also listed in the trace.">
          {nodes.map(({ id }) => (
            <path key={id} class="lane" d={`M0 ${yOf(id)}H${endX}`} />
          ))}
          {shownBars.map(({ kind, node, from, to }) => (
            <path key={`${kind} ${node} ${from}`} class={`span ${kind}`} d={`M${xOf(from)} ${yOf(node)}H${xOf(to)}`} />
          ))}
          {shownArrows.map(drawArrow)}
          {shownMarks.map(({ node, column, isCrash, cause, effect }) => (
            <g key={`${node} ${column}`} class={isCrash ? 'crash' : 'step'} transform={`translate(${xOf(column)} ${yOf(node)})`}>
              {isCrash ? <path d="M-5 -5l10 10m0-10l-10 10" /> : <circle r={3} />}
              <text y={-9}>{shorten(cause)}</text>
              <text y={17} class="effect">
                {effect}
              </text>
            </g>
          ))}
          {columns.slice(first).map((atUs, i) => (
            <text key={i} class="time" x={xOf(first + i)} y={plotHeight + 12}>
              {(atUs / 1e6).toFixed(3)} s
            </text>
          ))}
          <path class="violation" d={`M${endX} 0V${plotHeight}`} />
          <text class="time violation" x={endX} y={plotHeight + 12}>
            {(failure.at / 1e6).toFixed(3)} s
          </text>
        </svg>
      </section>
      <figcaption>
        {first > 0 && `The last ${maxColumns} columns. `}
        Time runs to the right, not to scale.{columnWidth === columnWidths.min && ' Scroll left for earlier steps.'}
        <span class="key violation">the failure</span>
        {shownArrows.some(({ arrival }) => arrival === 'lost') && <span class="key lost">not delivered</span>}
        {shownArrows.some(({ arrival }) => arrival === 'late') && <span class="key late">on its way</span>}
        {[...new Set(shownBars.map(({ kind }) => kind))].map((kind) => (
          <span key={kind} class={`key ${kind}`}>
            {barTitles[kind]}
          </span>
        ))}
      </figcaption>
    </figure>
  );
}
