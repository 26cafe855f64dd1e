/**
 * The scale of the space-time diagram. The scale follows the playback speed, unless the diagram is fitted to a span of
 * true time. The diagram stays fitted while the playhead is inside that span.
 */
import { signal } from '@preact/signals';
import type { Family } from '../../styles/message-style.ts';
import {
  defaultUsPerPx,
  fitViewport,
  type TimeSpan,
  type Viewport,
  withMargins,
  xOf,
  zoomViewport,
} from '../playback/viewport.ts';

export const fittedSpan = signal<TimeSpan | undefined>(undefined);
/** The message filter that belongs to the span, if any. */
export const fittedFamilies = signal<readonly Family[] | undefined>(undefined);
/** Whether the playhead has been inside the span. */
let hasEntered = false;
/** `fitted`: the viewport shows a span. `adjusted`: the user has zoomed or scrolled since then. */
let scale: 'paced' | 'fitted' | 'adjusted' = 'paced';
/** The playback speed, at most 1, that the viewport was last scaled for. */
let pace = 1;

/**
 * Fits the diagram to `span`, and does not move the playhead. With `undefined`, the scale follows the playback speed
 * again.
 */
export function fitDiagram(span: TimeSpan | undefined, families?: readonly Family[]): void {
  hasEntered = false;
  if (scale === 'adjusted') scale = 'fitted';
  fittedSpan.value = span;
  fittedFamilies.value = families;
}

/** Lets the user zoom or scroll away from the fitted span. */
export function releaseScale(): void {
  if (scale === 'fitted') scale = 'adjusted';
}

export const isDiagramFitted = (): boolean => scale === 'fitted';

/** Returns the fitted span while the playhead is inside it. */
export const currentFocus = (): TimeSpan | undefined => (scale === 'paced' ? undefined : fittedSpan.peek());

/**
 * Returns the viewport for this frame. If the playhead has left the span, the span is dropped and the usual scale
 * returns.
 */
export function rescaleViewport(view: Viewport, atUs: number, speed: number): Viewport {
  const focus = fittedSpan.peek();
  const span = focus && withMargins(focus);
  const lastPace = pace;
  pace = Math.min(1, speed);
  if (span !== undefined && atUs >= span.fromUs && atUs <= span.toUs) {
    hasEntered = true;
    if (scale === 'adjusted') return view;
    scale = 'fitted';
    return fitViewport(view, span);
  }
  if (hasEntered) fitDiagram(undefined);
  const factor = scale === 'paced' ? pace / lastPace : (pace * defaultUsPerPx(view.width)) / view.usPerPx;
  scale = 'paced';
  // The playhead may be far outside the old span. The playhead is then placed at the nearer edge of the diagram.
  const x = Math.min(view.width, Math.max(0, xOf(view, atUs)));
  return factor === 1 ? view : zoomViewport({ ...view, fromUs: atUs - x * view.usPerPx }, factor, x);
}
