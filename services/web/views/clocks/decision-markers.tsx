/** Shows the rounds and readings below the chart's lines, and lets the user click one. */

import type { Point } from '../../../../shared/diagrams/labels.ts';
import type { Decision } from '../../../../shared/monitor/facts/episodes.ts';
import type { ChartLayout } from '../../components/clock-chart/chart-layout.ts';
import { hueOf } from '../../data/state/model.ts';

/** The height of a clock's line at `x`, if the clock has one there. */
function heightAt({ lines }: ChartLayout, id: number, x: number): number | undefined {
  const piece = lines.find((line) => line.id === id)?.pieces.findLast(([first]) => Number(first?.x) <= x) ?? [];
  const before = piece.findLast((corner) => corner.x <= x);
  const after = piece.find((corner) => corner.x > x);
  if (before === undefined || after === undefined) return before?.y;
  return before.y + ((after.y - before.y) * (x - before.x)) / (after.x - before.x);
}

/** A round moves all members, so only its time counts. Of readings at about the same time, the nearest line decides. */
function findNearest(layout: ChartLayout, decisions: readonly Decision[], click: Point): Decision | undefined {
  const distanceTo = ({ kind, event }: Decision): number => {
    const x = layout.xOf(event.trueUs);
    const isOnLines = kind !== 'round' && click.y < layout.plot.bottom;
    const y = isOnLines ? (heightAt(layout, event.node, x) ?? click.y) : click.y;
    return Math.hypot(x - click.x, y - click.y);
  };
  return decisions.toSorted((a, b) => distanceTo(a) - distanceTo(b))[0];
}

interface Props {
  readonly layout: ChartLayout;
  readonly decisions: readonly Decision[];
  /** The one that the other picture explains. */
  readonly shown: Decision | undefined;
  readonly onChoose: (decision: Decision) => void;
}

export function DecisionMarkers({ layout, decisions, shown, onChoose }: Props) {
  const { left, right, top, bottom } = layout.plot;
  const isDrawn = ({ event }: Decision): boolean => layout.xOf(event.trueUs) >= left;
  const drawn = decisions.filter(isDrawn);
  const triangleOf = ({ event }: Decision): string => `M${layout.xOf(event.trueUs).toFixed(1)} ${bottom + 2}l4 7h-8z`;
  function choose({ currentTarget, clientX, clientY }: MouseEvent): void {
    const toChart = (currentTarget as SVGGraphicsElement).getScreenCTM()?.inverse();
    const nearest = findNearest(layout, drawn, new DOMPoint(clientX, clientY).matrixTransform(toChart));
    if (nearest !== undefined) onChoose(nearest);
  }
  return (
    <g class="decisions">
      {shown && isDrawn(shown) && (
        <rect class="shown" x={layout.xOf(shown.event.trueUs) - 5} y={top} width={10} height={bottom - top + 11} />
      )}
      {[...Map.groupBy(drawn, ({ event }) => event.node)].map(([node, own]) => (
        <path key={node} class={`hue-${hueOf(node)}`} d={own.map(triangleOf).join('')} />
      ))}
      {drawn.length > 0 && (
        // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard has the buttons Earlier and Later.
        <rect class="target" x={left} y={top} width={right - left + 5} height={bottom - top + 12} onClick={choose} />
      )}
    </g>
  );
}
