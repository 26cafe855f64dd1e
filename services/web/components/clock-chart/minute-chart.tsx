/** The chart of the Overview and of Clocks: each clock's offset from true time in the last minute, with the commands. */

import type { ComponentChildren } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { Point } from '../../../../shared/diagrams/labels.ts';
import { offsetTitle } from '../../../../shared/monitor/steps/clocks/charts.ts';
import { fontSize, rowHeight, widthOf } from '../../../../shared/monitor/steps/clocks/draw-chart.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import type { ClockLimits } from '../../../../shared/runtime/clock-limits.ts';
import type { LastMinute } from '../../data/analysis/last-minute.ts';
import { isLecture, store } from '../../data/state/model.ts';
import { useSize } from '../widgets/use-size.ts';
import { type ChartLayout, type ClockLine, type Label, layOutChart } from './chart-layout.ts';
import type { Range } from './offset-range.ts';

/** In lecture mode the chart is enlarged with its labels, but keeps at least this size of its own, in pixels. */
const minZoomed = { width: 600, height: 220 };
const maxZoom = 2;
/** After a longer step of the playhead, or one backwards, the axis does not depend on what was shown before. */
const maxStepUs = 5_000_000;

/** A piece begins with a dot, so that a single value is visible too. */
const pathOf = (pieces: readonly (readonly Point[])[]): string =>
  pieces
    .flatMap((piece) =>
      piece.map(({ x, y }, i) => (i === 0 ? `M${x.toFixed(1)} ${y.toFixed(1)}h0` : `L${x.toFixed(1)} ${y.toFixed(1)}`)),
    )
    .join('');

const Text = ({ label, anchor }: { readonly label: Label; readonly anchor?: 'middle' | 'end' }) => (
  <text x={label.x} y={label.y + 4} text-anchor={anchor}>
    {label.text}
  </text>
);

/** A label that hides the lines behind it. */
const Plate = ({ label }: { readonly label: Label }) => (
  <>
    <rect x={label.x - 2} y={label.y - rowHeight / 2} width={widthOf([label.text]) + 2} height={rowHeight} />
    <Text label={label} />
  </>
);

function Name({ line: { name, hue, isDevice, end, hasEnded, nameAt } }: { readonly line: ClockLine }) {
  return (
    <g class={`name hue-${hue} ${isDevice ? 'device' : ''} ${hasEnded ? 'ended' : ''}`}>
      {nameAt && <path d={`M${end.x} ${end.y}L${nameAt.x - 2} ${nameAt.y}`} />}
      {hasEnded && <circle cx={end.x} cy={end.y} r={4} />}
      {nameAt && (
        <text x={nameAt.x} y={nameAt.y + 4} data-node={name}>
          {name}
        </text>
      )}
    </g>
  );
}

function Drawing({ layout }: { readonly layout: ChartLayout }) {
  const { plot, offsetTicks, timeTicks, lines, marks, beyond } = layout;
  const { left, right, top, bottom } = plot;
  const clip = { x: left - 2, y: top - 2, width: right - left + 4, height: bottom - top + 4 };
  return (
    <>
      <g transform={`translate(${rowHeight / 2} ${(top + bottom) / 2}) rotate(-90)`}>
        <Text label={{ text: offsetTitle, x: 0, y: 0 }} anchor="middle" />
      </g>
      <path class="grid" d={offsetTicks.map(({ y }) => `M${left} ${y}H${right}`).join('')} />
      {offsetTicks.map((tick) => (
        <Text key={tick.text} label={tick} anchor="end" />
      ))}
      {timeTicks.map((tick) => (
        <Text key={tick.text} label={tick} anchor="middle" />
      ))}
      {marks.map(({ id, x, y, tooltip, label }) => (
        <g key={id} class="change">
          <title>{tooltip}</title>
          <path d={`M${x} ${y}V${bottom}`} />
          {label && <Text label={label} />}
        </g>
      ))}
      {/* The inner picture cuts off a line that leaves the plot. */}
      <svg {...clip} viewBox={Object.values(clip).join(' ')} aria-hidden="true">
        {lines.toReversed().map(({ id, hue, isDevice, pieces }) => (
          <path key={id} class={`curve hue-${hue} ${isDevice ? 'device' : ''}`} d={pathOf(pieces)} />
        ))}
      </svg>
      <g class="beyond">
        {beyond.map((label, i) => (
          <Plate key={i} label={label} />
        ))}
      </g>
      {lines.map((line) => (
        <Name key={line.id} line={line} />
      ))}
    </>
  );
}

interface Props {
  readonly minute: LastMinute;
  readonly limits: ClockLimits;
  /** Draws more on top of the chart. */
  readonly overlay?: ((layout: ChartLayout) => ComponentChildren) | undefined;
}

export function MinuteChart({ minute, limits, overlay }: Props) {
  const [box, size] = useSize<HTMLDivElement>();
  const fittingZoom = Math.min(maxZoom, size.width / minZoomed.width, size.height / minZoomed.height);
  const zoom = isLecture.value ? Math.max(1, fittingZoom) : 1;
  const width = size.width / zoom;
  const height = size.height / zoom;
  const { changes } = store.journal;
  const last = useRef<{ readonly range: Range; readonly toUs: number } | undefined>(undefined);
  const chart = useMemo(() => {
    if (width === 0 || minute.curves.length === 0) return undefined;
    const nodeLabels = labelNodes(store.hello.peek()?.cluster ?? []);
    const stepUs = minute.toUs - (last.current?.toUs ?? 0);
    const shown = stepUs >= 0 && stepUs <= maxStepUs ? last.current?.range : undefined;
    const layout = layOutChart(minute, limits, changes, nodeLabels, { width, height }, shown);
    last.current = { range: layout.range, toUs: minute.toUs };
    return { layout, drawing: <Drawing layout={layout} /> };
  }, [minute, limits.driftUs, changes, width, height]);
  const marked = chart?.layout.marks.map(({ tooltip }) => ` ${tooltip}.`).join('');
  return (
    <div class="drawing" ref={box}>
      {chart && (
        <svg
          class="minute-chart"
          viewBox={`0 0 ${width} ${height}`}
          font-size={fontSize}
          role="img"
          aria-label={`Each clock’s ${offsetTitle} in the last minute.${marked}`}
        >
          {chart.drawing}
          {overlay?.(chart.layout)}
        </svg>
      )}
    </div>
  );
}
