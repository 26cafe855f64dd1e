/**
 * Scales that map microseconds to a position on a gauge (the ring around a node's clock) or on a chart.
 *
 * Clock errors span four orders of magnitude in the first seconds: half a second at the start, and a millisecond soon after. So the gauge is
 * logarithmic on both sides of zero. The chart is linear, and its range follows the data.
 */

/** The extent of the gauge on each side, in degrees from the top. */
const maxDegrees = 150;
const fullScaleUs = 1_000_000;
const kneeUs = 1_000;

/** Returns the gauge angle of an error, in degrees clockwise from the top. The top is true time, and a clock that is ahead points right. */
export const gaugeAngle = (us: number): number =>
  Math.sign(us) * maxDegrees * Math.min(1, Math.log1p(Math.abs(us) / kneeUs) / Math.log1p(fullScaleUs / kneeUs));

/** Returns the point on a circle around the origin, at `degrees` clockwise from the top. */
export const onCircle = (degrees: number, radius: number): readonly [x: number, y: number] => [
  radius * Math.sin((degrees * Math.PI) / 180),
  -radius * Math.cos((degrees * Math.PI) / 180),
];

/** Returns the SVG path of a clockwise arc around the origin. */
export function arcPath(from: number, to: number, radius: number): string {
  const [x1, y1] = onCircle(from, radius);
  const [x2, y2] = onCircle(to, radius);
  const large = to - from > 180 ? 1 : 0;
  return `M${x1.toFixed(2)} ${y1.toFixed(2)}A${radius} ${radius} 0 ${large} 1 ${x2.toFixed(2)} ${y2.toFixed(2)}`;
}

export type Range = readonly [low: number, high: number];

/** Returns the smallest step of 1, 2 or 5 times a power of ten that is at least `min`. */
export function niceStep(min: number): number {
  const power = 10 ** Math.floor(Math.log10(min));
  return power * ([1, 2, 5, 10].find((m) => m * power >= min * 0.999) ?? 10);
}

/** Returns a range with round limits that contains the values and is at least `minRange` wide. */
export function niceRange([low, high]: Range, minRange: number): Range {
  const width = Math.max(high - low, minRange);
  const middle = (low + high) / 2;
  const step = niceStep(width / 5);
  return [Math.floor((middle - width * 0.55) / step) * step, Math.ceil((middle + width * 0.55) / step) * step];
}

/** Keeps the current range while the values fit into it and fill enough of it, so that the axis rarely moves. Otherwise returns a new range. */
export function adjustRange(current: Range, values: Range, minRange: number): Range {
  const fits = values[0] >= current[0] && values[1] <= current[1];
  const fills = Math.max(values[1] - values[0], minRange) > (current[1] - current[0]) * 0.3;
  return fits && fills ? current : niceRange(values, minRange);
}

/** Returns the minimum and maximum of the curves from index `from` on, or `undefined` if they have no values. */
export function extent(curves: readonly (readonly (number | null)[])[], from: number): Range | undefined {
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  for (const curve of curves)
    for (let i = from; i < curve.length; i += 1) {
      const value = curve[i] ?? Number.NaN;
      if (value < low) low = value;
      if (value > high) high = value;
    }
  return low <= high ? [low, high] : undefined;
}
