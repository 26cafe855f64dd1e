/**
 * Draws the messages in transit at the displayed time, and lists them for screen readers. Every drawn message is a real
 * event of the history.
 */

import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { messageNameOf } from '../../../../shared/core/message-names.ts';
import { formatCount } from '../../../../shared/core/text/plural.ts';
import { formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';
import { everyFrame, isThrottled } from '../../data/state/animation.ts';
import { fittedSpan } from '../../data/state/diagram-span.ts';
import { shownFamilies } from '../../data/state/display.ts';
import { nameOf, prefersReducedMotion, store } from '../../data/state/model.ts';
import { flightAt } from '../network-graph/flight.ts';
import type { Layout } from '../network-graph/layout.ts';
import { type DrawnMessage, maxDrawnMessages, messagePathOf, paintFlights } from '../network-graph/paint.ts';
import { shownBetween } from '../spacetime/scene.ts';

/** At this playback speed or slower, messages get labels. */
const maxLabelledSpeed = 0.05;
/** At normal speed or slower, a message older than this is no longer visible. */
const lookBackUs = 1_000_000;
/**
 * The interval between updates of the screen readers' list, in milliseconds. In live mode, a person could not follow
 * faster updates.
 */
const listIntervalMs = { live: 1_000, playing: 250, still: 0 } as const;

interface VisibleMessages {
  readonly drawn: readonly DrawnMessage[];
  readonly atUs: number;
  /**
   * Set if the web UI was told of only some messages. Both numbers are for the last second: the messages that it knows,
   * and all that nodes sent.
   */
  readonly sample?: readonly [known: number, sent: number] | undefined;
}

export function MessageLayer({
  layout,
  width,
  height,
}: {
  readonly layout: Layout;
  readonly width: number;
  readonly height: number;
}) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const visible = useSignal<VisibleMessages>({ drawn: [], atUs: 0 });

  const families = shownFamilies.value;

  // A layout effect, so that the messages appear in the same frame as the nodes.
  useLayoutEffect(() => {
    const ctx = canvas.current?.getContext('2d');
    if (canvas.current === null || ctx === null || ctx === undefined) return;
    const ratio = devicePixelRatio;
    canvas.current.width = width * ratio;
    canvas.current.height = height * ratio;
    let listedMs = Number.NEGATIVE_INFINITY;
    let wasEmpty = false;
    let snapshotUs = 0;
    return everyFrame((nowMs) => {
      const { playback, messages } = store;
      const atUs = playback.at(nowMs);
      const speed = playback.speed.peek();
      const motion = playback.motion.peek();
      const isPaused = motion === 'still';
      const drawn: DrawnMessage[] = [];
      // A lost message stays marked for a while. If it is not in a fitted diagram, its mark would look like a cut link.
      const markedSinceUs = fittedSpan.peek()?.fromUs ?? Number.NEGATIVE_INFINITY;
      for (const message of shownBetween({ messages, families }, atUs - lookBackUs * Math.max(1, speed), atUs)) {
        const flight = flightAt(message, atUs, speed, isPaused);
        if (flight !== undefined && (message.outcome === 'received' || message.sentUs >= markedSinceUs))
          drawn.push({ message, flight });
      }
      if (drawn.length === 0 && wasEmpty) return;
      wasEmpty = drawn.length === 0;
      ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
      ctx.clearRect(0, 0, width, height);
      const shown = drawn.slice(-maxDrawnMessages);
      paintFlights(ctx, layout, prefersReducedMotion() ? shown.map(withoutFade) : shown, speed <= maxLabelledSpeed);
      const hasNewSnapshot = snapshotUs !== store.shownUs();
      snapshotUs = store.shownUs();
      if (nowMs - listedMs < listIntervalMs[motion] || (isThrottled() && !hasNewSnapshot)) return;
      listedMs = nowMs;
      const omitted = messages.omittedBefore(atUs);
      const known = messages.between(atUs - 1e6, atUs).filter(({ sentUs }) => sentUs > atUs - 1e6).length;
      visible.value = { drawn: shown, atUs, sample: omitted > 0 ? [known, known + omitted] : undefined };
    });
  }, [layout, width, height, families]);

  return (
    <>
      <canvas ref={canvas} class="flights" />
      {visible.value.sample !== undefined && (
        <p class="corner-note crowd">
          showing {formatCount(visible.value.sample[0])} of {formatCount(visible.value.sample[1])} messages a second
        </p>
      )}
      <MessageList visible={visible.value} layout={layout} />
    </>
  );
}

/** For users who prefer reduced motion: a message is fully visible or hidden, and does not fade. */
const withoutFade = (drawn: DrawnMessage): DrawnMessage => ({ ...drawn, flight: { ...drawn.flight, opacity: 1 } });

function MessageList({
  visible: { drawn, atUs },
  layout,
}: {
  readonly visible: VisibleMessages;
  readonly layout: Layout;
}) {
  return (
    <ul class="unseen" aria-label="Messages in transit">
      {drawn.map((item, i) => {
        const { message, flight } = item;
        const { x, y } = messagePathOf(layout, item)?.at ?? {};
        const progress =
          flight.is === 'dot'
            ? `${Math.round(flight.progress * 100)} % of the way`
            : flight.is === 'streak'
              ? `arrived after ${formatTimeSpan(message.delayUs)}`
              : flight.is;
        // Use one text node per item and reuse the elements. The browser needs as long to lay out this hidden list as
        // all visible elements together.
        return (
          <li key={i} data-id={message.id} data-part={flight.progress} data-at={atUs} data-x={x} data-y={y}>
            {`${messageNameOf(message.kind)} from ${nameOf(message.from)} to ${nameOf(message.to)}: ${progress}`}
          </li>
        );
      })}
    </ul>
  );
}
