/**
 * The strip beneath the stage: the space-time diagram of what has just happened, with the playhead in it.
 *
 * It scrolls with the playhead, and a drag moves the playhead. A message that is clicked shows what could have caused it and what it could
 * have caused. The wheel looks elsewhere, and with Ctrl it looks closer. What it shows is a table in the view History.
 */
import { type ReadonlySignal, type Signal, useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { Cone } from '../../analysis/cone.ts';
import type { Message } from '../../history/messages.ts';
import { choose, chosenCone, chosenMessage, isDrawnOnly } from '../../input/choice.ts';
import { useFocus } from '../../input/focus.ts';
import { followed, instantAt, usualPace, xOf, zoomed } from '../../playback/viewport.ts';
import { type Layers, StripCanvas } from '../../spacetime/canvas.ts';
import { east, everybody, prefersStillness, store, strip, view } from '../../state/model.ts';
import { everyFrame, wake } from '../../state/motion.ts';
import { isSimulated } from '../../state/simulated.ts';
import { count, span } from '../../text/format.ts';
import { Ahead } from '../widgets/ahead.tsx';
import { Meddle } from './meddle.tsx';

/** There time runs downwards, as in `room.css`. */
const phone = matchMedia('(max-width: 560px)');

/** Where the pointer is on the element, and what is there. */
interface Pointed {
  readonly x: number;
  readonly y: number;
  /** How far across it is, from 0 to 1: as much of its tip lies to the left of it, so that none reaches beyond an edge. */
  readonly across: number;
  readonly message: Message;
}

export function Strip() {
  const picture = useRef<HTMLDivElement>(null);
  const pointed = useSignal<Pointed | undefined>(undefined);
  /** Whether places say Lamport time. */
  const isLogical = useSignal(false);
  const nodes = everybody.value;
  const names = nodes.map(({ name }) => name).join();
  // In the lab one goes on at what was done.
  const host = useFocus(view.value === 'lab' || chosenMessage.value);

  useEffect(() => {
    store.wantsMessages.value = true;
    return picture.current === null ? undefined : run(picture.current, pointed, isLogical);
  }, [names]);

  return (
    <section class="strip" aria-label="Space-time diagram" ref={host}>
      <button
        type="button"
        class="axis-choice"
        aria-pressed={isLogical.value}
        onClick={() => {
          isLogical.value = !isLogical.value;
          wake();
        }}
        title="Places say true time, or Lamport time"
      >
        {isLogical.value ? 'Lamport' : 'true time'}
      </button>
      <ol class="lanes">
        {nodes.map(({ name, hue }) => (
          <li key={name} class={`hue-${hue}`}>
            {name}
          </li>
        ))}
      </ol>
      <div class="diagram">
        <div ref={picture} class="picture" role="img" aria-label="Messages between the nodes over time, as the view History lists them.">
          <div class="layers">
            <div class="sheet" />
            <canvas />
            <div class="playhead" />
          </div>
        </div>
        {(isSimulated || store.playback.motion.value !== 'live') && <Ahead />}
        {pointed.value !== undefined && <Tip {...pointed.value} />}
        <Caused />
      </div>
    </section>
  );
}

/** Nearer to the upper edge than this, in pixels, there is no room above the pointer. */
const roomAbove = 40;

function Tip({ x, y, across, message: { kind, from, to, fate, delayUs } }: Pointed) {
  const nameOf = (id: number): string => everybody.value.find((node) => node.id === id)?.name ?? `${id}`;
  return (
    <p class={y < roomAbove ? 'tip beneath' : 'tip'} style={{ left: `${x}px`, top: `${y}px`, translate: `${-100 * across}%` }}>
      <strong>{kind}</strong> {nameOf(from)} → {nameOf(to)}, {fate === 'received' ? span(delayUs) : fate}
    </p>
  );
}

/** What the chosen message has to do with the others. */
function Caused() {
  const cone = chosenCone.value;
  const message = chosenMessage.value?.message;
  if (message === undefined) return null;
  return (
    <p class="caused" role="status">
      <strong>{message.kind}</strong>:{' '}
      {cone === undefined ? 'the events around it could not be fetched; the oldest are not kept' : <Counts {...cone} />}
      {isSimulated && <Meddle message={message} />}
      <button type="button" onClick={() => void choose(undefined)} title="Esc">
        Close
      </button>
    </p>
  );
}

const Counts = ({ counts: { past, future, concurrent }, ghosts }: Cone) => (
  <>
    <span class="past">{count(past)} events could have caused it</span>, <span class="future">{count(future)} it could have caused</span>,{' '}
    {count(concurrent)} are concurrent
    <button
      type="button"
      aria-pressed={!ghosts}
      disabled={!ghosts && !isDrawnOnly.value}
      onClick={() => {
        isDrawnOnly.value = !isDrawnOnly.value;
        wake();
      }}
    >
      Drawn messages only
    </button>
  </>
);

function layersOf(picture: HTMLElement): Layers {
  const find = <E extends HTMLElement>(selector: string): E => picture.querySelector(selector) as E;
  return { frame: find('.layers'), sheet: find('.sheet'), canvas: find('.layers > canvas'), playhead: find('.playhead') };
}

/** Draws on every frame, and hears the pointer, until the function it returns is called. */
function run(picture: HTMLElement, pointed: Signal<Pointed | undefined>, isLogical: ReadonlySignal<boolean>): () => void {
  const { playback, messages, lanes, moments } = store;
  const drawing = new StripCanvas(layersOf(picture), () => ({ messages, lanes, moments, wallUs: store.hello.peek()?.wallUs ?? 0 }));
  let pace = 1;
  let shownUs = 0;
  let isScrubbing = false;

  const resized = new ResizeObserver(() => {
    const width = drawing.resize(picture, everybody.peek(), phone.matches);
    strip.view = { ...strip.view, width, usPerPx: strip.view.usPerPx || usualPace(width) };
    // Where there is less room, the playhead is still in it.
    shownUs = 0;
    wake();
  });
  resized.observe(picture);

  const draw = (nowMs: number): void => {
    const atUs = playback.at(nowMs);
    if (strip.view.width === 0 || atUs < 0) return;
    const isLive = playback.motion.peek() === 'live';
    const nextPace = Math.min(1, playback.speed.peek());
    if (nextPace !== pace) strip.view = zoomed(strip.view, nextPace / pace, xOf(strip.view, atUs));
    pace = nextPace;
    // Those who are spared motion see it move on once a second.
    const toUs = isLive && prefersStillness() ? Math.ceil(atUs / 1e6) * 1e6 : atUs;
    if (toUs !== shownUs) strip.view = followed(strip.view, toUs, isLive);
    shownUs = toUs;
    drawing.isLogical = isLogical.peek();
    drawing.isLive = isLive;
    drawing.draw(strip.view, atUs, east(), chosenCone.peek());
  };
  const stop = everyFrame(draw);

  const place = ({ offsetX, offsetY }: MouseEvent): readonly [number, number] => drawing.placeOf(offsetX, offsetY);
  const under = (event: MouseEvent): Message | undefined => drawing.messageAt(strip.view, playback.at(performance.now()), ...place(event));
  const scrub = (event: PointerEvent): void => playback.seek(Math.min(instantAt(strip.view, place(event)[0]), playback.live(performance.now())));

  const heard = new AbortController();
  const hear = <K extends keyof HTMLElementEventMap>(kind: K, listener: (event: HTMLElementEventMap[K]) => void): void =>
    picture.addEventListener(kind, listener, { passive: false, signal: heard.signal });
  hear('pointerdown', (event) => {
    // The strip may have moved on beneath a pointer that rests: a click is for the message that the tip names.
    const message = pointed.peek()?.message ?? under(event);
    // By Lamport time no place is an instant.
    isScrubbing = message === undefined && !isLogical.peek();
    if (message !== undefined) {
      playback.seek(message.sentUs + message.delayUs);
      void choose(message);
    } else if (isScrubbing) {
      picture.setPointerCapture(event.pointerId);
      scrub(event);
    }
  });
  hear('pointermove', (event) => {
    if (event.buttons === 1) {
      if (isScrubbing) scrub(event);
      return;
    }
    const message = under(event);
    pointed.value = message && { x: event.offsetX, y: event.offsetY, across: event.offsetX / picture.clientWidth, message };
  });
  hear('pointerleave', () => {
    pointed.value = undefined;
  });
  hear('wheel', (event) => {
    event.preventDefault();
    pointed.value = undefined;
    if (event.ctrlKey) strip.view = zoomed(strip.view, Math.exp(event.deltaY / 200), place(event)[0]);
    else {
      if (playback.motion.peek() !== 'still') playback.toggle(performance.now());
      shownUs = playback.at(0);
      strip.view = { ...strip.view, fromUs: strip.view.fromUs + (event.deltaX || event.deltaY) * strip.view.usPerPx };
    }
    wake();
  });

  return () => {
    stop();
    resized.disconnect();
    heard.abort();
  };
}
