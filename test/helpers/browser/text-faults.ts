/** Measures all visible text of a page: in HTML, in SVG and on canvases. Lengths are in pixels of the window. */
import type { Page } from 'playwright-core';

interface Rect {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

interface Text extends Rect {
  readonly text: string;
  readonly element: Element;
  readonly fontPx: number;
}

type RecordedCanvas = HTMLCanvasElement & { texts?: Text[] };

export interface Demands {
  /** The smallest size in which a text may appear on the screen. */
  readonly minFontPx?: number;
}

/** Makes each canvas remember the texts on it. Call it before the page loads; otherwise canvases are not measured. */
export const recordCanvasTexts = (page: Page): Promise<unknown> =>
  page.addInitScript(() => {
    const context = CanvasRenderingContext2D.prototype;
    const { fillText, fillRect, clearRect } = context;
    function erase(ctx: CanvasRenderingContext2D, x: number, y: number, width: number, height: number): void {
      const canvas: RecordedCanvas = ctx.canvas;
      // A text may reach beyond the canvas, or be left from before the canvas became smaller.
      const isWhole = x <= 0 && y <= 0 && Math.min(width - canvas.width, height - canvas.height) >= -1;
      const isCovered = ({ top, bottom, left, right }: Rect): boolean =>
        x <= left && right <= x + width && y <= top && bottom <= y + height;
      canvas.texts = canvas.texts?.filter((text) => !isWhole && !isCovered(text));
    }
    context.clearRect = function (...area) {
      erase(this, ...area);
      clearRect.apply(this, area);
    };
    context.fillRect = function (...area) {
      if (this.globalAlpha === 1) erase(this, ...area);
      fillRect.apply(this, area);
    };
    context.fillText = function (text, x, y, ...maxWidth) {
      const canvas: RecordedCanvas = this.canvas;
      const ink = this.measureText(text);
      const recorded = {
        text,
        element: canvas,
        fontPx: Number(/([\d.]+)px/.exec(this.font)?.[1]),
        left: x - ink.actualBoundingBoxLeft,
        right: x + ink.actualBoundingBoxRight,
        top: y - ink.actualBoundingBoxAscent,
        bottom: y + ink.actualBoundingBoxDescent,
      };
      canvas.texts = [...(canvas.texts ?? []), recorded];
      fillText.call(this, text, x, y, ...maxWidth);
    };
  });

/**
 * Lists each text that covers another text or a node, lies under a drop-down list, or is cut off. Text that the user
 * can scroll to is not cut off.
 * While a modal dialog is open, only that is measured. It first waits for a resized picture to be drawn again.
 */
export const findTextFaults = (page: Page, demands: Demands = {}): Promise<readonly string[]> =>
  page.evaluate(measure, demands);

/** Runs in the page, so it can use nothing else of this file. */
async function measure({ minFontPx = 0 }: Demands): Promise<readonly string[]> {
  const nodeSelector = '.ring-node > circle, .member > b, .node .body, .queue li > b';
  /** Lines that are set close together touch by this much. */
  const tolerance = 1;
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
  const root = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body;
  const faults = new Set<string>();

  const isShown = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    element.closest('.unseen, select, textarea') === null;
  function describe({ text, element }: Pick<Text, 'text' | 'element'>): string {
    const classes = [element.closest('[class]'), element.closest('section[class], dialog, header, footer')];
    const place = classes.map((one) => one?.getAttribute('class')?.trim() || one?.localName).join(' in ');
    return `"${text.trim().slice(0, 40)}" (${element.localName}, ${place})`;
  }

  function readTexts(node: Node): readonly Text[] {
    const element = node.parentElement as Element;
    const text = node.textContent ?? '';
    if (text.trim() === '' || !isShown(element)) return [];
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    const scale = matrix === null ? element.currentCSSZoom : Math.hypot(matrix.a, matrix.b);
    const fontPx = Number.parseFloat(getComputedStyle(element).fontSize) * scale;
    const range = document.createRange();
    range.selectNodeContents(node);
    // A line's box is higher than its letters.
    return [...range.getClientRects()]
      .filter(({ width }) => width > 0)
      .map(({ left, right, top, bottom, height }) => {
        const margin = Math.max(0, height - 0.9 * fontPx) / 2;
        return { text, element, fontPx, left, right, top: top + margin, bottom: bottom - margin };
      });
  }

  function readCanvas(canvas: RecordedCanvas): readonly Text[] {
    const { x, y } = canvas.getBoundingClientRect();
    return (canvas.texts ?? []).map((one) => ({
      ...one,
      left: x + one.left,
      right: x + one.right,
      top: y + one.top,
      bottom: y + one.bottom,
    }));
  }

  /** The elements whose overflow applies to an element. A positioned element escapes from some of its ancestors. */
  function containersOf(element: Element): readonly Element[] {
    const containers: Element[] = [];
    let escapes = false;
    for (let one: Element | null = element; one !== null && one !== document.body; one = one.parentElement) {
      const { position, transform, translate, display } = getComputedStyle(one);
      if (escapes && position === 'static' && transform === 'none' && translate === 'none') continue;
      const isBox =
        one instanceof SVGElement ? one instanceof SVGSVGElement : !['inline', 'contents'].includes(display);
      // The tiles of the space-time diagram continue each other.
      if (isBox && !one.matches('.sheet > canvas')) containers.push(one);
      if (position === 'fixed') break;
      escapes = position === 'absolute';
    }
    return [...containers, document.documentElement];
  }

  /** Returns the part of a rectangle that is not scrolled out of sight, and whether some of it can never be seen. */
  function clip(rect: Rect, element: Element): Rect & { readonly isCut: boolean } {
    const seen = { left: rect.left, top: rect.top, right: rect.right, bottom: rect.bottom, isCut: false };
    for (const container of containersOf(element)) {
      const style = getComputedStyle(container);
      const isPage = container === document.documentElement;
      const box = isPage ? new DOMRect(0, 0, innerWidth, innerHeight) : container.getBoundingClientRect();
      const axes = [
        ['left', 'right', isPage ? 'clip' : style.overflowX, container.scrollLeft],
        [
          'top',
          'bottom',
          isPage && root === document.body ? 'auto' : isPage ? 'clip' : style.overflowY,
          container.scrollTop,
        ],
      ] as const;
      for (const [start, end, overflow, scrolled] of axes) {
        if (overflow === 'visible' || seen.left >= seen.right || seen.top >= seen.bottom) continue;
        // The user moves the time axis of the space-time diagram by dragging.
        const isDragged = start === 'left' && element.matches('.sheet > canvas');
        const scrolls = overflow === 'auto' || overflow === 'scroll';
        const isBefore = seen[start] < box[start] - tolerance - (scrolls ? scrolled : 0);
        if (!isDragged && (isBefore || (!scrolls && seen[end] > box[end] + tolerance))) seen.isCut = true;
        // What lies below the fold must not overlap either.
        if (isPage) continue;
        seen[start] = Math.max(seen[start], box[start]);
        seen[end] = Math.min(seen[end], box[end]);
      }
    }
    return seen;
  }

  /** What scrolls may pass under an element that stays in place. */
  function layerOf(element: Element | null): Element | null {
    if (element === null) return null;
    return ['sticky', 'fixed'].includes(getComputedStyle(element).position) || element.matches(':popover-open')
      ? element
      : layerOf(element.parentElement);
  }

  const overlaps = (a: Rect, b: Rect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > tolerance &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > tolerance;

  function touchesDisc(text: Rect, { left, top, width, height }: DOMRect): boolean {
    const x = left + width / 2;
    const y = top + height / 2;
    const distance = Math.hypot(Math.max(text.left - x, 0, x - text.right), Math.max(text.top - y, 0, y - text.bottom));
    return distance < width / 2 - tolerance;
  }

  const all: Text[] = [...root.querySelectorAll('canvas')].filter(isShown).flatMap(readCanvas);
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) all.push(...readTexts(walker.currentNode));
  if (all.length === 0) faults.add('there is no text');
  const texts = all.map((one) => ({ ...one, ...clip(one, one.element), layer: layerOf(one.element) }));
  const nodes = [...root.querySelectorAll(nodeSelector)]
    .filter(isShown)
    .map((element) => ({ element, box: element.getBoundingClientRect(), layer: layerOf(element) }))
    .map((node) => ({ ...node, seen: clip(node.box, node.element) }));

  const lists = [...root.querySelectorAll('select')]
    .filter((element) => element.checkVisibility())
    .map((element) => ({ element, seen: clip(element.getBoundingClientRect(), element), layer: layerOf(element) }));

  // A picture may scroll along its time axis, but must show all its nodes.
  for (const element of root.querySelectorAll('.step-diagram > div, .members'))
    if (isShown(element) && element.scrollHeight > element.clientHeight + tolerance)
      faults.add(`${describe({ text: 'a picture', element })} scrolls down`);
  for (const [i, one] of texts.entries()) {
    if (one.isCut) faults.add(`${describe(one)} is cut off`);
    if (one.fontPx < minFontPx - 0.05) faults.add(`${describe(one)} has only ${one.fontPx.toFixed(1)} pixels`);
    for (const other of texts.slice(0, i)) {
      // Two tiles both have a text that lies on their border.
      const isRepeat = one.element.matches('.sheet > canvas') && one.text === other.text;
      if (overlaps(one, other) && one.layer === other.layer && !isRepeat)
        faults.add(`${describe(one)} covers ${describe(other)}`);
    }
    for (const { element, seen, layer } of lists)
      if (one.layer === layer && overlaps(one, seen))
        faults.add(`${describe(one)} is under the list ${describe({ text: element.value, element })}`);
    for (const { element, box, seen, layer } of nodes) {
      if (one.layer !== layer || !overlaps(one, seen) || !touchesDisc(one, box)) continue;
      const owner = element.closest('.ring-node, .node') ?? element;
      const isInMiddle = Math.abs(one.left + one.right - box.left - box.right) < box.width / 2;
      const isOwnId = owner.contains(one.element) && isInMiddle && one.top >= box.top && one.bottom <= box.bottom;
      if (!isOwnId)
        faults.add(`${describe(one)} covers the node ${describe({ text: owner.textContent ?? '', element })}`);
    }
  }
  return [...faults];
}
