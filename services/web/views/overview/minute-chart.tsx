/** The clocks of the last minute, to scale. Lengths are in pixels. */

import { median } from '../../../../shared/core/maths.ts';
import { maxInSyncUs } from '../../../../shared/runtime/clock-agreement.ts';
import type { Size } from '../../components/widgets/use-size.ts';
import { type CurvePoint, type LastMinute, minuteUs } from '../../data/analysis/clocks-at-rest.ts';
import { clocks } from '../../data/state/model.ts';
import { axisFor, fontSize, formatLabel, formatTick, placeLabels, widthOf } from './clock-axis.ts';

interface Props {
  readonly minute: LastMinute;
  /**
   * Adds each clock as it would run without corrections. The axis then counts from the clocks' common error at the
   * left edge, so that such a line rises by its clock's drift.
   */
  readonly showsDrift: boolean;
  readonly size: Size;
}

/** The axis of the drift grows in steps, so that it rarely changes. */
const roundUp = (us: number): number => maxInSyncUs * Math.max(1, Math.ceil(us / maxInSyncUs));
/** An unknown time is named if it is this wide. */
const minUnknownWidth = 80;

export function MinuteChart({ minute: { toUs, curves }, showsDrift, size: { width, height } }: Props) {
  const lines = clocks.value.flatMap((node) => {
    const points = curves.get(node.id);
    return points ? { ...node, points, first: points[0] as CurvePoint, last: points.at(-1) as CurvePoint } : [];
  });
  if (lines.length === 0) return null;
  const originUs = showsDrift ? median(lines.map(({ first }) => first.errorUs)) : 0;
  const corrected = ({ errorUs }: CurvePoint): number => errorUs - originUs;
  const uncorrected = ({ driftedUs }: CurvePoint): number => driftedUs;
  const named = showsDrift ? uncorrected : corrected;
  const valuesUs = lines.flatMap(({ points }) => [...points.map(corrected), ...points.map(named)]);
  const reachUs = roundUp(Math.max(...valuesUs.map(Math.abs)));
  const { low, high, ticks } = axisFor(showsDrift ? [-reachUs, reachUs] : valuesUs);
  const textOf = showsDrift ? (us: number): string => (us === 0 ? '0' : formatLabel(us)) : formatTick;

  const top = 30;
  const bottom = height - 26;
  const left = widthOf(ticks.map(textOf), 12) + 8;
  const right =
    width -
    widthOf(
      lines.map(({ name }) => name),
      fontSize,
    ) -
    20;
  const xOf = (atUs: number): number => Math.round(10 * (right - ((toUs - atUs) / minuteUs) * (right - left))) / 10;
  const yOf = (us: number): number => Math.round(10 * (bottom - ((us - low) / (high - low)) * (bottom - top))) / 10;
  const pathOf = (points: readonly CurvePoint[], usOf: (point: CurvePoint) => number): string =>
    points.map((point) => `${point.isAfterGap ? 'M' : 'L'}${xOf(point.atUs)} ${yOf(usOf(point))}`).join('');
  const firstX = xOf(Math.min(...lines.map(({ first }) => first.atUs)));
  const title = showsDrift ? 'time gained (+) or lost (−) against true time' : 'error';

  return (
    <svg
      class="last-minute"
      width={width}
      height={height}
      role="img"
      aria-label={`Clocks over the last minute: ${title}`}
    >
      {ticks.map((us) => (
        <g key={us} class="tick">
          <path d={`M${left} ${yOf(us)}H${right}`} />
          <text x={left - 6} y={yOf(us) + 4}>
            {textOf(us)}
          </text>
        </g>
      ))}
      <text class="axis-title" x={0} y={16}>
        {title}
      </text>
      {['60 s ago', '30 s ago', 'now'].map((text, i) => (
        <text key={text} class="time" x={left + (i * (right - left)) / 2} y={height - 6}>
          {text}
        </text>
      ))}
      {firstX - left > minUnknownWidth && (
        <text class="time" x={(left + firstX) / 2} y={(top + bottom) / 2 - 6}>
          unknown
        </text>
      )}
      {showsDrift &&
        lines.map(({ id, hue, role, points }) => (
          <path key={id} class={`uncorrected of-${role} hue-${hue}`} d={pathOf(points, uncorrected)} />
        ))}
      {lines.map(({ id, hue, role, points }) => (
        <path key={id} class={`curve of-${role} hue-${hue}`} d={pathOf(points, corrected)} />
      ))}
      {placeLabels(lines, ({ last }) => named(last), yOf, top, bottom).map(({ id, name, hue, role, last, labelY }) => (
        <g key={id} class={`name of-${role} hue-${hue}`}>
          <text x={right + 14} y={labelY + 4} data-node={name}>
            {name}
          </text>
          <path d={`M${right + 11} ${labelY}L${right} ${yOf(named(last))}H${xOf(last.atUs)}`} />
        </g>
      ))}
    </svg>
  );
}
