/**
 * An analogue clock face for one node. The second hand ticks, so the user can see the clocks become synchronised.
 *
 * The ring around the face is a gauge of the clock's error on a logarithmic scale: true time is at the top, and ahead is to the right. The pale band
 * is where the node believes the leader's clock to be: its estimate, plus or minus its error bound. The small triangle is where that clock really is.
 *
 * The SVG is rendered once. The shared animation loop then sets the attributes of the moving parts directly, without Preact.
 */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { arcPath, gaugeAngle, onCircle } from '../../charts/scale.ts';
import { everyFrame } from '../../state/animation.ts';
import { prefersReducedMotion, store, utcOffsetMinutes } from '../../state/model.ts';
import { sinceMidnightUs } from '../../text/format.ts';

const gaugeRadius = 90;
const formatPoint = (degrees: number, radius: number): string =>
  onCircle(degrees, radius)
    .map((n) => n.toFixed(2))
    .join(' ');
/** Returns radial lines as one path. This saves SVG elements, which matters because a page shows many faces. */
const radialLines = (lines: readonly (readonly [degrees: number, from: number, to: number])[]): string =>
  lines.map(([degrees, from, to]) => `M${formatPoint(degrees, from)}L${formatPoint(degrees, to)}`).join('');
/** Returns a triangle outside the gauge that points at it. */
const triangle = (degrees: number): string =>
  `M${formatPoint(degrees, gaugeRadius + 11)}L${formatPoint(degrees - 3, gaugeRadius + 21)}L${formatPoint(degrees + 3, gaugeRadius + 21)}Z`;
const gaugeMarks = (errorsUs: readonly number[]): string => radialLines(errorsUs.map((us) => [gaugeAngle(us), gaugeRadius - 4, gaugeRadius + 4]));
const marks = gaugeMarks([-100_000, -10_000, -1_000, 1_000, 10_000, 100_000]);
const zero = gaugeMarks([0]);
const hours = radialLines(Array.from({ length: 12 }, (_, hour) => [hour * 30, hour % 3 === 0 ? 60 : 65, 70]));

export function ClockFace({ name }: { readonly name: string }) {
  const svg = useRef<SVGSVGElement>(null);
  // A layout effect, so that the hands are set before the first paint.
  useLayoutEffect(() => (svg.current === null ? undefined : animate(svg.current, name)), [name]);
  return (
    <svg ref={svg} class="face" viewBox="-112 -112 224 212" aria-hidden="true" focusable="false">
      <path class="track" d={arcPath(-150, 150, gaugeRadius)} />
      <path class="mark" d={marks} />
      <path class="mark zero" d={zero} />
      <path class="band" />
      <path class="error" />
      <circle class="dial" r="76" />
      <path class="hour-mark" d={hours} />
      <g class="hands">
        <path class="hour" />
        <path class="minute" />
        <path class="second" d="M0 16V-64" />
        <circle class="hub" r="4" />
      </g>
      <path class="crossed" d="M-28 -28L28 28M28 -28L-28 28" />
      <path class="leader-mark" />
      <path class="needle" />
    </svg>
  );
}

/** The fraction of each second during which the second hand moves. */
const tickFraction = 0.14;
/**
 * Returns the position of the second hand, in seconds. The hand rests, then moves slightly past the next second and back. It jumps instead if the
 * frame rate is too low or the user prefers reduced motion.
 */
function secondHandPosition(seconds: number, frameMs: number): number {
  const whole = Math.floor(seconds);
  const left = Math.max(0, 1 - (seconds - whole) / tickFraction);
  return prefersReducedMotion() || frameMs > 500 * tickFraction ? whole : whole - 2.2 * left ** 3 + 1.2 * left ** 2;
}

/** Angles are rounded to this step, in degrees. A smaller change moves every part by less than half a pixel, so it needs no redraw. */
const angleStep = 0.5;
/**
 * The band grows between clock readings, so with `angleStep` it would be redrawn on every snapshot. The band is pale, so this larger step is hard to
 * see.
 */
const bandAngleStep = 1.5;
const roundAngle = (degrees: number, step = angleStep): number => Math.round(degrees / step) * step;

/** The time constant of the gauge's needle. In this time, the needle covers about two thirds of the distance to its target. */
const glideMs = 100;

type Part = 'second' | 'minute' | 'hour' | 'needle' | 'error' | 'band' | 'leader-mark';

/** Returns a function that sets an attribute of a part of the face, unless the value is unchanged. */
function createAttributeSetter(svg: SVGSVGElement) {
  const parts = new Map<Part, { readonly element: Element | null; readonly set: Map<string, string> }>();
  return (part: Part, attribute: string, value: string): void => {
    const { element, set } = parts.get(part) ?? { element: svg.querySelector(`.${part}`), set: new Map<string, string>() };
    if (set.get(attribute) === value) return;
    element?.setAttribute(attribute, value);
    parts.set(part, { element, set: set.set(attribute, value) });
  };
}

function animate(svg: SVGSVGElement, name: string): () => void {
  const set = createAttributeSetter(svg);
  const show = (part: Part, visible: boolean): void => set(part, 'visibility', visible ? 'visible' : 'hidden');
  // Parts that rarely move get a new path, not a transform. Each transformed element costs the browser time in every frame.
  const drawHand = (part: Part, degrees: number, from: number, to: number): void => set(part, 'd', radialLines([[roundAngle(degrees), from, to]]));
  const drawArc = (part: Part, from: number, to: number, step?: number): void =>
    set(part, 'd', arcPath(roundAngle(from, step), roundAngle(to, step), gaugeRadius));
  let needleAngle: number | undefined;
  let lastFrameMs = 0;
  let atRest: { readonly view: unknown; readonly second: number } | undefined;

  return everyFrame((nowMs) => {
    const elapsedMs = nowMs - lastFrameMs;
    lastFrameMs = nowMs;
    const wallUs = store.hello.peek()?.wallUs;
    const atUs = store.playback.at(nowMs);
    // In live mode, the gauge is updated together with the numbers next to it.
    const view = store.nodeAt(name, store.playback.motion.peek() === 'live' ? store.shownUs() : atUs);
    const { errorUs = null, offsetUs = null, trueOffsetUs = null, boundUs = null } = view?.up ? view.clock : {};
    const isKnown = errorUs !== null && wallUs !== undefined;
    show('needle', isKnown);
    show('error', isKnown);
    show('band', isKnown && offsetUs !== null && boundUs !== null);
    show('leader-mark', isKnown && trueOffsetUs !== null);
    if (!isKnown) {
      needleAngle = undefined;
      return;
    }
    const seconds = sinceMidnightUs(wallUs + atUs + errorUs, utcOffsetMinutes()) / 1e6;
    const second = Math.floor(seconds);
    const isBetweenTicks = seconds - second >= tickFraction;
    // Between ticks nothing moves, unless there is a new snapshot or the needle has not reached its target.
    if (isBetweenTicks && atRest?.view === view && atRest?.second === second) return;
    set('second', 'transform', `rotate(${roundAngle((secondHandPosition(seconds, elapsedMs) % 60) * 6)})`);
    drawHand('minute', ((second / 60) % 60) * 6, -10, 58);
    drawHand('hour', ((second / 3600) % 12) * 30, -8, 38);

    const target = gaugeAngle(errorUs);
    needleAngle = needleAngle === undefined || prefersReducedMotion() ? target : target + (needleAngle - target) * Math.exp(-elapsedMs / glideMs);
    drawHand('needle', needleAngle, gaugeRadius - 11, gaugeRadius + 11);
    drawArc('error', Math.min(0, needleAngle), Math.max(0, needleAngle));
    if (offsetUs !== null && boundUs !== null) {
      drawArc('band', gaugeAngle(errorUs + offsetUs - boundUs), gaugeAngle(errorUs + offsetUs + boundUs), bandAngleStep);
    }
    if (trueOffsetUs !== null) set('leader-mark', 'd', triangle(roundAngle(gaugeAngle(errorUs + trueOffsetUs))));
    atRest = isBetweenTicks && Math.abs(target - needleAngle) < angleStep / 4 ? { view, second } : undefined;
  });
}
