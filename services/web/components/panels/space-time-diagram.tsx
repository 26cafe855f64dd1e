/**
 * The space-time diagram below the picture of the nodes.
 *
 * It scrolls with the playhead, and dragging moves the playhead. Clicking a message shows its causal past and future.
 * The mouse wheel scrolls, and zooms with Ctrl or Cmd. The History view has the same data as a table.
 */

import { computed, type ReadonlySignal, type Signal, useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { messageNameOf } from '../../../../shared/core/message-names.ts';
import { formatCount } from '../../../../shared/core/text/plural.ts';
import { formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';
import type { Cone } from '../../data/analysis/cone.ts';
import type { Message } from '../../data/history/messages.ts';
import { recording } from '../../data/playback/run-progress.ts';
import {
  defaultUsPerPx,
  followPlayhead,
  instantAt,
  type TimeSpan,
  zoomViewport,
} from '../../data/playback/viewport.ts';
import { everyFrame, requestRepaint } from '../../data/state/animation.ts';
import {
  currentFocus,
  fittedSpan,
  isDiagramFitted,
  releaseScale,
  rescaleViewport,
} from '../../data/state/diagram-span.ts';
import { shownFamilies } from '../../data/state/display.ts';
import {
  allNodes,
  diagram as diagramState,
  nameOf,
  prefersReducedMotion,
  store,
  utcOffsetMinutes,
  view,
} from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { zoomToLastElection } from '../input/actions.ts';
import { useFocus } from '../input/focus.ts';
import { isDrawnOnly, selectedCone, selectedMessage, selectMessage } from '../input/message-selection.ts';
import { DiagramCanvas, type Layers } from '../spacetime/canvas.ts';
import { FutureMask } from '../widgets/future-mask.tsx';
import { SelectedMessageFields } from '../widgets/message-fields.tsx';
import { MessageFilter } from '../widgets/message-filter.tsx';
import { NodeId } from '../widgets/node-id.tsx';
import { MessageFaultButtons } from './message-faults.tsx';

/** On a phone, time runs downwards. The breakpoint must match services/web/styles/cluster.css. */
const phone = matchMedia('(max-width: 560px)');

/**
 * Devices send only clock messages, so they have a lane only while those are shown. The same applies to the ledger and
 * its messages.
 */
const laneNodes = computed(() =>
  allNodes.value.filter(
    ({ role }) => role === 'member' || shownFamilies.value.includes(role === 'device' ? 'clock' : 'ledger'),
  ),
);
/** While playback is paused or slow, the whole diagram gets labels. */
const everything: TimeSpan = { fromUs: 0, toUs: Number.POSITIVE_INFINITY };

/** The pointer's position in the diagram, and the message under it. */
interface Hover {
  readonly x: number;
  readonly y: number;
  /**
   * The horizontal position from 0 to 1. The tooltip is shifted left by this fraction of its width, so it stays inside
   * the diagram.
   */
  readonly xFraction: number;
  readonly message: Message;
}

export function SpaceTimeDiagram() {
  const diagram = useRef<HTMLDivElement>(null);
  const hover = useSignal<Hover | undefined>(undefined);
  /** Whether the axis shows Lamport time instead of true time. */
  const isLogical = useSignal(false);
  const nodes = laneNodes.value;
  const names = nodes.map(({ name }) => name).join();
  // When a focused button disappears with the selected message, the focus returns here. In the Scenarios view it goes
  // to the list of changes.
  const host = useFocus(view.value === 'lab' || selectedMessage.value);

  useLayoutEffect(() => {
    diagramState.isShown = true;
    return () => {
      diagramState.isShown = false;
    };
  }, []);
  useEffect(() => {
    store.wantsMessages.value = true;
    return diagram.current === null ? undefined : attachDiagram(diagram.current, hover, isLogical);
  }, [names]);
  useSignalEffect(() => {
    shownFamilies.value;
    fittedSpan.value;
    requestRepaint();
  });

  return (
    <section class="strip" aria-label="Space-time diagram" ref={host}>
      <div class="tools">
        <MessageFilter />
        <button
          type="button"
          class="axis-choice"
          aria-pressed={isLogical.value}
          onClick={() => {
            isLogical.value = !isLogical.value;
            requestRepaint();
          }}
          title="Switch the axis between true time and Lamport time"
        >
          Lamport time
        </button>
        <button type="button" onClick={zoomToLastElection} title="z">
          Zoom to the last election
        </button>
      </div>
      <ol class="lanes">
        {nodes.map(({ id, name, role, hue }) => (
          <li key={name} class={`hue-${hue}`}>
            {role === 'member' && <NodeId id={id} />}
            <span>{name}</span>
          </li>
        ))}
      </ol>
      <div class="diagram">
        <div
          ref={diagram}
          class="picture"
          role="img"
          aria-label="Messages between the nodes over time, also listed in the History view."
        >
          <div class="layers">
            <div class="sheet" />
            <canvas />
            <div class="playhead" />
          </div>
        </div>
        {(isSimulated || store.playback.motion.value !== 'live') && <FutureMask />}
        {hover.value !== undefined && <Tooltip {...hover.value} />}
        <CausalitySummary />
      </div>
    </section>
  );
}

/** If the pointer is closer to the top than this, in pixels, the tooltip goes below it. */
const tooltipClearance = 40;

function Tooltip({ x, y, xFraction, message: { kind, from, to, outcome, delayUs } }: Hover) {
  return (
    <p
      class={y < tooltipClearance ? 'tip beneath' : 'tip'}
      style={{ left: `${x}px`, top: `${y}px`, translate: `${-100 * xFraction}%` }}
    >
      <strong>{messageNameOf(kind)}</strong> {nameOf(from)} → {nameOf(to)},{' '}
      {outcome === 'received' ? formatTimeSpan(delayUs) : outcome}
    </p>
  );
}

/** Summarises the causal past and future of the selected message. */
function CausalitySummary() {
  const cone = selectedCone.value;
  const message = selectedMessage.value?.message;
  if (message === undefined) return null;
  return (
    <p class="caused" role="status">
      <strong>{messageNameOf(message.kind)}</strong>
      <SelectedMessageFields />:{' '}
      {cone === undefined ? (
        'the surrounding events could not be fetched; old events are discarded'
      ) : (
        <Counts {...cone} />
      )}
      {isSimulated && <MessageFaultButtons message={message} />}
      <button type="button" onClick={() => void selectMessage(undefined)} title="Esc">
        Close
      </button>
    </p>
  );
}

const Counts = ({ counts: { past, future, concurrent }, hiddenEntries }: Cone) => (
  <>
    {formatCount(past)} events happened before it (thick), {formatCount(future)} after it (thin),{' '}
    {formatCount(concurrent)} are concurrent
    <button
      type="button"
      aria-pressed={!hiddenEntries}
      disabled={!hiddenEntries && !isDrawnOnly.value}
      onClick={() => {
        isDrawnOnly.value = !isDrawnOnly.value;
        requestRepaint();
      }}
    >
      Visible messages only
    </button>
  </>
);

function layersOf(diagram: HTMLElement): Layers {
  const find = <E extends HTMLElement>(selector: string): E => diagram.querySelector(selector) as E;
  return {
    frame: find('.layers'),
    sheet: find('.sheet'),
    canvas: find('.layers > canvas'),
    playhead: find('.playhead'),
  };
}

/** Draws on every frame and handles pointer events. Returns a function that stops both. */
function attachDiagram(
  diagram: HTMLElement,
  hover: Signal<Hover | undefined>,
  isLogical: ReadonlySignal<boolean>,
): () => void {
  const { playback, messages, lanes, snapshots } = store;
  const drawing = new DiagramCanvas(layersOf(diagram), () => ({
    messages,
    lanes,
    snapshots,
    wallUs: store.hello.peek()?.wallUs ?? 0,
    families: shownFamilies.peek(),
  }));
  let shownUs = 0;
  let isScrubbing = false;

  const resizeObserver = new ResizeObserver(() => {
    const width = drawing.resize(diagram, laneNodes.peek(), phone.matches);
    diagramState.view = { ...diagramState.view, width, usPerPx: diagramState.view.usPerPx || defaultUsPerPx(width) };
    // Force a scroll to the playhead, so that it stays visible in a smaller diagram.
    shownUs = 0;
    requestRepaint();
  });
  resizeObserver.observe(diagram);

  const draw = (nowMs: number): void => {
    const atUs = playback.at(nowMs);
    if (diagramState.view.width === 0 || atUs < 0) return;
    const isLive = playback.motion.peek() === 'live';
    diagramState.view = rescaleViewport(diagramState.view, atUs, playback.speed.peek());
    // For users who prefer reduced motion, scroll only once a second.
    const toUs = isLive && prefersReducedMotion() ? Math.ceil(atUs / 1e6) * 1e6 : atUs;
    if (toUs !== shownUs && !isDiagramFitted()) diagramState.view = followPlayhead(diagramState.view, toUs, isLive);
    shownUs = toUs;
    drawing.isLogical = isLogical.peek();
    drawing.isLive = isLive;
    drawing.focus =
      currentFocus() ??
      (!isLive && (playback.motion.peek() === 'still' || playback.speed.peek() < 1) ? everything : undefined);
    drawing.draw(diagramState.view, atUs, utcOffsetMinutes(), selectedCone.peek());
  };
  const stop = everyFrame(draw);

  const positionOf = ({ offsetX, offsetY }: MouseEvent): readonly [number, number] =>
    drawing.toDrawingPosition(offsetX, offsetY);
  const messageUnder = (event: MouseEvent): Message | undefined =>
    drawing.messageAt(diagramState.view, playback.at(performance.now()), ...positionOf(event));
  // The span that a recording opens on may still be loading.
  const latestInstant = (): number =>
    Math.max(playback.live(performance.now()), recording.peek() === undefined ? 0 : (currentFocus()?.toUs ?? 0));
  const scrub = (event: PointerEvent): void =>
    playback.seek(Math.min(instantAt(diagramState.view, positionOf(event)[0]), latestInstant()));

  const listeners = new AbortController();
  const listen = <K extends keyof HTMLElementEventMap>(
    kind: K,
    listener: (event: HTMLElementEventMap[K]) => void,
  ): void => diagram.addEventListener(kind, listener, { passive: false, signal: listeners.signal });
  listen('pointerdown', (event) => {
    // The diagram may have scrolled while the pointer did not move. A click selects the message that the tooltip shows.
    const message = hover.peek()?.message ?? messageUnder(event);
    // On the Lamport axis, a position does not correspond to one true time.
    isScrubbing = message === undefined && !isLogical.peek();
    if (message !== undefined) {
      playback.seek(message.sentUs + message.delayUs);
      void selectMessage(message);
    } else if (isScrubbing) {
      diagram.setPointerCapture(event.pointerId);
      scrub(event);
    }
  });
  listen('pointermove', (event) => {
    if (event.buttons === 1) {
      if (isScrubbing) scrub(event);
      return;
    }
    const message = messageUnder(event);
    hover.value = message && {
      x: event.offsetX,
      y: event.offsetY,
      xFraction: event.offsetX / diagram.clientWidth,
      message,
    };
  });
  listen('pointerleave', () => {
    hover.value = undefined;
  });
  listen('wheel', (event) => {
    const zooms = event.ctrlKey || event.metaKey;
    // In a view that scrolls, the wheel moves the page.
    if (!zooms && event.deltaX === 0 && diagram.closest('main') !== null) return;
    event.preventDefault();
    hover.value = undefined;
    releaseScale();
    if (zooms) diagramState.view = zoomViewport(diagramState.view, Math.exp(event.deltaY / 200), positionOf(event)[0]);
    else {
      if (playback.motion.peek() !== 'still') playback.toggle(performance.now());
      shownUs = playback.at(0);
      diagramState.view = {
        ...diagramState.view,
        fromUs: diagramState.view.fromUs + (event.deltaX || event.deltaY) * diagramState.view.usPerPx,
      };
    }
    requestRepaint();
  });

  return () => {
    stop();
    resizeObserver.disconnect();
    listeners.abort();
  };
}
