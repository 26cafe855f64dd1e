/** Which part of true time the strip shows, and how it follows the playhead. Instants are in microseconds, places in pixels. */
export interface View {
  readonly fromUs: number;
  readonly usPerPx: number;
  readonly width: number;
}

export const xOf = ({ fromUs, usPerPx }: View, atUs: number): number => (atUs - fromUs) / usPerPx;
export const instantAt = ({ fromUs, usPerPx }: View, x: number): number => fromUs + x * usPerPx;

/** The same, from a whole pixel on: pictures are copied to whole pixels many times faster than between them, and stay sharp. */
export const onPixel = (view: View, ratio: number): View => ({
  ...view,
  fromUs: (Math.round((view.fromUs / view.usPerPx) * ratio) / ratio) * view.usPerPx,
});

/** At the usual speed ten seconds fill the strip. Slower, as much less: what is drawn always passes at the same pace. */
const usualUs = 10_000_000;
/** A narrower strip shows less, and not everything closer together. */
const roomyPx = 1_000;
export const usualPace = (width: number): number => usualUs / Math.max(roomyPx, width);
const closest = 1;
const widest = 120_000_000;

/** Where the playhead may be, as parts of the strip: live, what has just happened stands at the right. */
const margin = { least: 0.04, most: 0.9, live: 0.98 } as const;

/** Live it moves with the playhead; otherwise it stays until the playhead would leave it. */
export function followed(view: View, atUs: number, isLive: boolean): View {
  const shown = view.width * view.usPerPx;
  const part = (atUs - view.fromUs) / shown;
  if (!isLive && part >= margin.least && part <= margin.most) return view;
  return { ...view, fromUs: atUs - shown * (isLive ? margin.live : part > margin.most ? margin.most : margin.least) };
}

/** Shows `factor` times as much, while what is at `x` stays there. */
export function zoomed(view: View, factor: number, x: number): View {
  const usPerPx = Math.min(widest / view.width, Math.max(closest, view.usPerPx * factor));
  return { ...view, usPerPx, fromUs: instantAt(view, x) - x * usPerPx };
}
