/**
 * A node's clock as a clock. The second hand ticks: clocks that are apart tick apart, and one sees them fall into step.
 *
 * The ring around the face shows the error on a logarithmic scale, true time at the top, fast to the right. The
 * pale band on it is where the node claims the leader's clock to be, and the small triangle is where it is.
 *
 * The drawing is made once. What moves is set on the elements in the page's one loop, past the renderer.
 */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { angle, arc, onCircle } from '../../charts/scale.ts';
import { east, prefersStillness, store } from '../../state/model.ts';
import { everyFrame } from '../../state/motion.ts';
import { inDay } from '../../text/format.ts';

const gauge = 90;
const at = (degrees: number, radius: number): string =>
  onCircle(degrees, radius)
    .map((n) => n.toFixed(2))
    .join(' ');
/** Lines towards the middle of the face, as one path: a stage has many faces. */
const ticks = (lines: readonly (readonly [degrees: number, from: number, to: number])[]): string =>
  lines.map(([degrees, from, to]) => `M${at(degrees, from)}L${at(degrees, to)}`).join('');
/** Outside the gauge, and pointing at it. */
const triangle = (degrees: number): string => `M${at(degrees, gauge + 11)}L${at(degrees - 3, gauge + 21)}L${at(degrees + 3, gauge + 21)}Z`;
const aroundGauge = (errorsUs: readonly number[]): string => ticks(errorsUs.map((us) => [angle(us), gauge - 4, gauge + 4]));
const marks = aroundGauge([-100_000, -10_000, -1_000, 1_000, 10_000, 100_000]);
const zero = aroundGauge([0]);
const hours = ticks(Array.from({ length: 12 }, (_, hour) => [hour * 30, hour % 3 === 0 ? 60 : 65, 70]));

export function ClockFace({ name }: { readonly name: string }) {
  const svg = useRef<SVGSVGElement>(null);
  // With the first picture of the face, and not after it.
  useLayoutEffect(() => (svg.current === null ? undefined : animate(svg.current, name)), [name]);
  return (
    <svg ref={svg} class="face" viewBox="-112 -112 224 212" aria-hidden="true" focusable="false">
      <path class="track" d={arc(-150, 150, gauge)} />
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

/** The part of a second in which the second hand moves on. */
const moving = 0.14;
/** How far a second hand has come: it rests on the second, and moves to the next with a little overshoot, where there are frames to show it. */
function ticked(seconds: number, frameMs: number): number {
  const whole = Math.floor(seconds);
  const left = Math.max(0, 1 - (seconds - whole) / moving);
  return prefersStillness() || frameMs > 500 * moving ? whole : whole - 2.2 * left ** 3 + 1.2 * left ** 2;
}

/** By less than this, in degrees, nothing on a face moves by half a pixel: it is not drawn again for that. */
const leastSeen = 0.5;
/** The band is pale, and as it grows until the next reading it would be drawn again with each picture. */
const leastSeenOfBand = 1.5;
const seen = (degrees: number, least = leastSeen): number => Math.round(degrees / least) * least;

/** In so many milliseconds a needle comes by two thirds closer to where it is to be. */
const glideMs = 100;

type Part = 'second' | 'minute' | 'hour' | 'needle' | 'error' | 'band' | 'leader-mark';

/** Sets attributes of the drawing's parts, and only those that differ from what was set last. */
function puppet(svg: SVGSVGElement) {
  const parts = new Map<Part, { readonly element: Element | null; readonly set: Map<string, string> }>();
  return (part: Part, attribute: string, value: string): void => {
    const { element, set } = parts.get(part) ?? { element: svg.querySelector(`.${part}`), set: new Map<string, string>() };
    if (set.get(attribute) === value) return;
    element?.setAttribute(attribute, value);
    parts.set(part, { element, set: set.set(attribute, value) });
  };
}

function animate(svg: SVGSVGElement, name: string): () => void {
  const set = puppet(svg);
  const show = (part: Part, visible: boolean): void => set(part, 'visibility', visible ? 'visible' : 'hidden');
  // What rarely moves is drawn where it is: each element that has a transform costs the browser something in every frame.
  const point = (part: Part, degrees: number, from: number, to: number): void => set(part, 'd', ticks([[seen(degrees), from, to]]));
  const sweep = (part: Part, from: number, to: number, least?: number): void => set(part, 'd', arc(seen(from, least), seen(to, least), gauge));
  let shown: number | undefined;
  let beforeMs = 0;
  let rested: { readonly view: unknown; readonly second: number } | undefined;

  return everyFrame((nowMs) => {
    const passedMs = nowMs - beforeMs;
    beforeMs = nowMs;
    const wallUs = store.hello.peek()?.wallUs;
    const atUs = store.playback.at(nowMs);
    // Live, the gauge is renewed with the numbers beside it.
    const view = store.nodeAt(name, store.playback.motion.peek() === 'live' ? store.shownUs() : atUs);
    const { errorUs = null, offsetUs = null, trueOffsetUs = null, boundUs = null } = view?.up ? view.clock : {};
    const known = errorUs !== null && wallUs !== undefined;
    show('needle', known);
    show('error', known);
    show('band', known && offsetUs !== null && boundUs !== null);
    show('leader-mark', known && trueOffsetUs !== null);
    if (!known) {
      shown = undefined;
      return;
    }
    const seconds = inDay(wallUs + atUs + errorUs, east()) / 1e6;
    const second = Math.floor(seconds);
    const isBetweenTicks = seconds - second >= moving;
    // Nothing moves then, unless there is another picture or the needle is on its way.
    if (isBetweenTicks && rested?.view === view && rested?.second === second) return;
    set('second', 'transform', `rotate(${seen((ticked(seconds, passedMs) % 60) * 6)})`);
    point('minute', ((second / 60) % 60) * 6, -10, 58);
    point('hour', ((second / 3600) % 12) * 30, -8, 38);

    const target = angle(errorUs);
    shown = shown === undefined || prefersStillness() ? target : target + (shown - target) * Math.exp(-passedMs / glideMs);
    point('needle', shown, gauge - 11, gauge + 11);
    sweep('error', Math.min(0, shown), Math.max(0, shown));
    if (offsetUs !== null && boundUs !== null) {
      sweep('band', angle(errorUs + offsetUs - boundUs), angle(errorUs + offsetUs + boundUs), leastSeenOfBand);
    }
    if (trueOffsetUs !== null) set('leader-mark', 'd', triangle(seen(angle(errorUs + trueOffsetUs))));
    rested = isBetweenTicks && Math.abs(target - shown) < leastSeen / 4 ? { view, second } : undefined;
  });
}
