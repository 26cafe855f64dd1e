/**
 * The viewport: the span of true time that the space-time diagram shows. It follows the playhead. Times are in
 * microseconds, and positions are in pixels.
 */
export interface Viewport {
  readonly fromUs: number;
  readonly usPerPx: number;
  readonly width: number;
}

export interface TimeSpan {
  readonly fromUs: number;
  readonly toUs: number;
}

export const xOf = ({ fromUs, usPerPx }: Viewport, atUs: number): number => (atUs - fromUs) / usPerPx;
export const instantAt = ({ fromUs, usPerPx }: Viewport, x: number): number => fromUs + x * usPerPx;

/** Aligns the viewport to a whole device pixel. Images are copied much faster to whole pixels, and stay sharp. */
export const snapToPixel = (view: Viewport, ratio: number): Viewport => ({
  ...view,
  fromUs: (Math.round((view.fromUs / view.usPerPx) * ratio) / ratio) * view.usPerPx,
});

/**
 * At normal speed the diagram shows ten seconds. At a slower speed it shows proportionally less, so it always scrolls
 * equally fast.
 */
const defaultSpanUs = 10_000_000;
/** A diagram that is narrower than this shows a shorter span instead of compressing it. */
const fullWidthPx = 1_000;
export const defaultUsPerPx = (width: number): number => defaultSpanUs / Math.max(fullWidthPx, width);
const minUsPerPx = 1;
const maxSpanUs = 120_000_000;

/** The allowed positions of the playhead, as fractions of the diagram's width. In live mode it is at the right edge. */
const margin = { min: 0.04, max: 0.9, live: 0.98 } as const;

/**
 * In live mode the viewport moves with the playhead. Otherwise the viewport moves only if the playhead would leave its
 * allowed positions.
 */
export function followPlayhead(view: Viewport, atUs: number, isLive: boolean): Viewport {
  const shown = view.width * view.usPerPx;
  const position = (atUs - view.fromUs) / shown;
  if (!isLive && position >= margin.min && position <= margin.max) return view;
  const fromUs = atUs - shown * (isLive ? margin.live : position > margin.max ? margin.max : margin.min);
  // A simulated run starts at zero, so it fills the diagram from the left.
  return { ...view, fromUs: Math.max(fromUs, -shown * (1 - margin.live)) };
}

/** A span of a single instant has no length, so it needs a minimum margin to be drawn. */
const minMarginUs = 500;

/** Widens a span, so that its first and last arrows are not at the edge of the diagram. */
export function withMargins({ fromUs, toUs }: TimeSpan): TimeSpan {
  const marginUs = Math.max(minMarginUs, (toUs - fromUs) * margin.min);
  return { fromUs: fromUs - marginUs, toUs: toUs + marginUs };
}

export const fitViewport = ({ width }: Viewport, { fromUs, toUs }: TimeSpan): Viewport => ({
  fromUs,
  usPerPx: (toUs - fromUs) / width,
  width,
});

/** Multiplies the visible span by `factor`. The instant at `x` stays in place. */
export function zoomViewport(view: Viewport, factor: number, x: number): Viewport {
  const usPerPx = Math.min(maxSpanUs / view.width, Math.max(minUsPerPx, view.usPerPx * factor));
  return { ...view, usPerPx, fromUs: instantAt(view, x) - x * usPerPx };
}
