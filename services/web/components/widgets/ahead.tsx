/** Covers what is still to come: bars that last have no end yet, and a run that the page computes is known before it is shown. */
import { useEffect, useRef } from 'preact/hooks';
import { xOf } from '../../playback/viewport.ts';
import { store, strip } from '../../state/model.ts';
import { everyFrame } from '../../state/motion.ts';
import './ahead.css';

export function Ahead() {
  const cover = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      everyFrame((nowMs) => {
        const x = xOf(strip.view, store.playback.live(nowMs));
        cover.current?.style.setProperty('--seen', `${Math.max(0, x)}px`);
      }),
    [],
  );
  return <div ref={cover} class="ahead" />;
}
