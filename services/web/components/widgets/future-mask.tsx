/**
 * Hides the future part of the space-time diagram. Otherwise the user would see unfinished activities, such as a
 * critical section, continue into the future. The user would also see the rest of a run that is already simulated.
 */
import { useEffect, useRef } from 'preact/hooks';
import { xOf } from '../../data/playback/viewport.ts';
import { everyFrame } from '../../data/state/animation.ts';
import { diagram, store } from '../../data/state/model.ts';
import './future-mask.css';

export function FutureMask() {
  const cover = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      everyFrame((nowMs) => {
        const x = xOf(diagram.view, store.playback.live(nowMs));
        cover.current?.style.setProperty('--seen', `${Math.max(0, x)}px`);
      }),
    [],
  );
  return <div ref={cover} class="ahead" />;
}
