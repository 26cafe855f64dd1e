/**
 * The messages that pass at the playhead's instant, and the same as a list for those who read rather than look. Each is an event of the
 * history; none is drawn for its own sake.
 */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { prefersStillness, store } from '../../state/model.ts';
import { everyFrame, isSparing } from '../../state/motion.ts';
import { count, span } from '../../text/format.ts';
import { flightAt } from '../../topology/flight.ts';
import type { Layout } from '../../topology/layout.ts';
import { type Drawn, most, paintFlights, wayOf } from '../../topology/paint.ts';

/** Slower than this, names can be read. */
const readable = 0.05;
/** Further back than this nothing is still seen, at any speed up to the usual. */
const lookBackUs = 1_000_000;
/** From one renewal of the list to the next, in milliseconds: live, nobody could follow it sooner. */
const listMs = { live: 1_000, playing: 250, still: 0 } as const;

interface Seen {
  readonly drawn: readonly Drawn[];
  readonly atUs: number;
  /** How many messages of the last second are known here, and how many there were, where these are more. */
  readonly crowd?: readonly [known: number, sent: number] | undefined;
}

export function Flights({ layout, width, height }: { readonly layout: Layout; readonly width: number; readonly height: number }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const seen = useSignal<Seen>({ drawn: [], atUs: 0 });

  // They are in the first picture that has the nodes.
  useLayoutEffect(() => {
    const ctx = canvas.current?.getContext('2d');
    if (canvas.current === null || ctx === null || ctx === undefined) return;
    const ratio = devicePixelRatio;
    canvas.current.width = width * ratio;
    canvas.current.height = height * ratio;
    let listedMs = Number.NEGATIVE_INFINITY;
    let wasEmpty = false;
    let numbersUs = 0;
    return everyFrame((nowMs) => {
      const { playback, messages } = store;
      const atUs = playback.at(nowMs);
      const speed = playback.speed.peek();
      const motion = playback.motion.peek();
      const isStill = motion === 'still';
      const drawn: Drawn[] = [];
      for (const message of messages.between(atUs - lookBackUs * Math.max(1, speed), atUs)) {
        const flight = flightAt(message, atUs, speed, isStill);
        if (flight !== undefined) drawn.push({ message, flight });
      }
      if (drawn.length === 0 && wasEmpty) return;
      wasEmpty = drawn.length === 0;
      ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
      ctx.clearRect(0, 0, width, height);
      const shown = drawn.slice(-most);
      paintFlights(ctx, layout, prefersStillness() ? shown.map(unfading) : shown, speed <= readable);
      const isWithNumbers = numbersUs !== store.shownUs();
      numbersUs = store.shownUs();
      if (nowMs - listedMs < listMs[motion] || (isSparing() && !isWithNumbers)) return;
      listedMs = nowMs;
      const omitted = messages.omittedBefore(atUs);
      const known = messages.between(atUs - 1e6, atUs).filter(({ sentUs }) => sentUs > atUs - 1e6).length;
      seen.value = { drawn: shown, atUs, crowd: omitted > 0 ? [known, known + omitted] : undefined };
    });
  }, [layout, width, height]);

  return (
    <>
      <canvas ref={canvas} class="flights" />
      {seen.value.crowd !== undefined && (
        <p class="crowd">
          showing {count(seen.value.crowd[0])} of {count(seen.value.crowd[1])} messages a second
        </p>
      )}
      <Listed seen={seen.value} layout={layout} />
    </>
  );
}

/** For those who are spared motion, what has passed is there or is not. */
const unfading = (drawn: Drawn): Drawn => ({ ...drawn, flight: { ...drawn.flight, strength: 1 } });

function Listed({ seen: { drawn, atUs }, layout }: { readonly seen: Seen; readonly layout: Layout }) {
  const nameOf = (id: number): string => store.hello.value?.cluster.find((node) => node.id === id)?.name ?? `${id}`;
  return (
    <ul class="unseen" aria-label="Messages under way">
      {drawn.map((one, i) => {
        const { message, flight } = one;
        const { x, y } = wayOf(layout, one)?.at ?? {};
        const far =
          flight.is === 'dot'
            ? `${Math.round(flight.part * 100)} % of the way`
            : flight.is === 'streak'
              ? `arrived after ${span(message.delayUs)}`
              : flight.is;
        // One text each, and elements that stay: the browser lays out as much for this list as for all that is seen.
        return (
          <li key={i} data-id={message.id} data-part={flight.part} data-at={atUs} data-x={x} data-y={y}>
            {`${message.kind} from ${nameOf(message.from)} to ${nameOf(message.to)}: ${far}`}
          </li>
        );
      })}
    </ul>
  );
}
