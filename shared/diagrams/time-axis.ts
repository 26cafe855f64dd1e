/**
 * A time axis for a diagram. A timeout is much longer than a message's delay, so periods in which no message
 * travels are shortened.
 */

export interface Span {
  readonly fromUs: number;
  readonly untilUs: number;
}

export interface TimeAxis {
  /** From 0 to the width. */
  xOf(atUs: number): number;
  /** The shortened periods. */
  readonly gaps: readonly Span[];
}

/** `spans` are the periods in which messages travel, and the instants that must be on the axis. */
export function timeAxisOf(spans: readonly Span[], width: number): TimeAxis {
  const sorted = spans.toSorted((a, b) => a.fromUs - b.fromUs);
  const lengths = spans.map(({ fromUs, untilUs }) => untilUs - fromUs).filter((length) => length > 0);
  /** A shortened period is drawn as wide as the median travel time of a message. */
  const gapUs = lengths.toSorted((a, b) => a - b)[Math.floor(lengths.length / 2)] ?? 1;
  const startUs = sorted[0]?.fromUs ?? 0;
  const gaps: Span[] = [];
  let endUs = startUs;
  for (const { fromUs, untilUs } of sorted) {
    if (fromUs - endUs > 2 * gapUs) gaps.push({ fromUs: endUs, untilUs: fromUs });
    endUs = Math.max(endUs, untilUs);
  }
  const shorten = (atUs: number): number =>
    gaps.reduce((position, { fromUs, untilUs }) => {
      const passed = Math.min(1, Math.max(0, (atUs - fromUs) / (untilUs - fromUs)));
      return position - passed * (untilUs - fromUs - gapUs);
    }, atUs - startUs);
  const scale = width / Math.max(1, shorten(endUs));
  return { xOf: (atUs) => shorten(atUs) * scale, gaps };
}
