/** Positions a popover. A popover is in the browser's top layer, so no scrolling panel cuts it off. */

/** The minimum distance from the edge of the window, in pixels. */
const edgePx = 8;

/** Places an open popover below `anchor`, or above it if there is no space below. */
export function placePopover(popover: HTMLElement, anchor: Element): void {
  const { left, top, bottom } = anchor.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  const { offsetWidth, offsetHeight } = popover;
  popover.style.left = `${Math.max(edgePx, Math.min(left, clientWidth - offsetWidth - edgePx))}px`;
  popover.style.top = `${bottom + offsetHeight + edgePx > clientHeight ? top - offsetHeight : bottom}px`;
}
