import './cut-numbers.css';

/** In pixels. A letter has about this much space at its side. */
const tolerance = 0.5;

/**
 * Hides each label of a diagram that has a digit and is partly scrolled out of view, because the rest of “−118 ms” may
 * read “8 ms”. `cover` lies over the left edge of `scroller`. A label that no scrolling can show in full stays.
 */
export function hideCutNumbers(scroller: HTMLElement, cover?: Element): void {
  const area = scroller.getBoundingClientRect();
  const left = cover?.getBoundingClientRect().right ?? area.left;
  // This leaves out a scroll bar, and also holds if the page is zoomed with CSS.
  const right = area.left + (area.width * scroller.clientWidth) / scroller.offsetWidth;
  function isCut(label: SVGTextElement): boolean {
    const box = label.getBoundingClientRect();
    const crosses = (x: number): boolean => box.left < x - tolerance && x + tolerance < box.right;
    if (!crosses(left) && !crosses(right)) return false;
    const drawing = (label.ownerSVGElement as SVGSVGElement).getBoundingClientRect();
    return box.width < right - left && !crosses(drawing.left) && !crosses(drawing.right);
  }
  const labels = [...scroller.querySelectorAll('text')].filter(({ textContent }) => /\d/.test(textContent));
  // All labels are measured first, because each change would make the browser compute its styles again.
  const cut = new Set(labels.filter(isCut));
  for (const label of labels) label.classList.toggle('is-cut', cut.has(label));
}
