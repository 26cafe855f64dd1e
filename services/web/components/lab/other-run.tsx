/** The page as the other run in a frame of itself: its stage alone, under the playhead of the page around it. */
import { effect } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { outcome } from '../../simulation/source.ts';
import { store } from '../../state/model.ts';
import type { Place } from './compare.tsx';
import { Seen } from './seen.tsx';
import './lab.css';

/** Two pages that are no further apart than this show the same. */
const apartUs = 50_000;

function follow({ source, data: { atUs, speed, isStill } }: MessageEvent<Place>): void {
  if (source !== parent) return;
  const { playback } = store;
  const nowMs = performance.now();
  if (isStill) playback.seek(atUs);
  else if (playback.motion.peek() === 'still' || speed !== playback.speed.peek() || Math.abs(playback.at(nowMs) - atUs) > apartUs * speed)
    playback.play(atUs, speed, nowMs);
}

export function OtherRun() {
  useEffect(() => {
    addEventListener('message', follow);
    return effect(() => {
      if (outcome.value !== undefined) parent.postMessage(outcome.value, location.origin);
    });
  }, []);
  return (
    <div class="other-run">
      <Seen />
    </div>
  );
}
