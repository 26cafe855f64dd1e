/** Breaks a diagram that is too wide for the paper into rows, like the lines of a text. Lengths are in pixels. */

import type { Extent, Layout } from '../../diagrams/types.ts';

/** A diagram that is only this much too wide is printed smaller. */
const maxShrink = 1.1;

/** The part between two positions, as a layout of `width`. A state that goes on fills the row. */
function slice(layout: Layout, startX: number, endX: number, width: number): Layout {
  const keep = <Part extends Extent>(parts: readonly Part[]): Part[] =>
    parts
      .filter(({ fromX, toX }) => toX > startX && fromX < endX)
      .map((part) => ({ ...part, fromX: part.fromX - startX, toX: part.toX - startX }));
  return {
    ...layout,
    width,
    arrows: keep(layout.arrows),
    marks: layout.marks.flatMap((mark) => (mark.x >= startX && mark.x < endX ? { ...mark, x: mark.x - startX } : [])),
    bars: keep(layout.bars).map((bar) => ({
      ...bar,
      fromX: Math.max(0, bar.fromX),
      toX: bar.toX < endX - startX ? bar.toX : width,
    })),
    ...(layout.headings && { headings: keep(layout.headings) }),
  };
}

/** A row ends where no arrow is under way, if there is such a place in its second half. */
export function breakIntoRows(layout: Layout, width: number): readonly Layout[] {
  if (layout.width <= maxShrink * width) return [layout];
  const parts = [...layout.arrows, ...(layout.headings ?? [])];
  const isFree = (x: number): boolean => parts.every(({ fromX, toX }) => toX <= x || fromX >= x);
  const gaps = parts.map(({ toX }) => toX + 1).filter((x) => x > width / 2 && x <= width && isFree(x));
  const endX = gaps.length === 0 ? width : Math.max(...gaps);
  const rest = slice(layout, endX, layout.width, Math.max(width, layout.width - endX));
  return [slice(layout, 0, endX, width), ...breakIntoRows(rest, width)];
}
