/** The slider that jumps to any time of a simulated run or a recording. */
import { runProgress } from '../../data/playback/run-progress.ts';
import { store, timeOfDay } from '../../data/state/model.ts';
import './time-slider.css';

const { playback } = store;

/** Playback goes on from there, unless it is paused. */
function jumpTo(atUs: number): void {
  if (playback.motion.peek() === 'still') playback.seek(atUs);
  else playback.play(atUs, playback.speed.peek(), performance.now());
}

/** Without the pause, the thumb would move away from a pointer that holds it. */
function pauseUntilRelease({ button }: PointerEvent): void {
  if (button !== 0 || playback.motion.peek() === 'still') return;
  playback.toggle(performance.now());
  const listeners = new AbortController();
  const resume = (): void => {
    listeners.abort();
    const nowMs = performance.now();
    playback.play(playback.at(nowMs), playback.speed.peek(), nowMs);
  };
  for (const type of ['pointerup', 'pointercancel']) addEventListener(type, resume, { signal: listeners.signal });
}

const formatSecond = (atUs: number): string => timeOfDay(atUs).slice(0, 8);

/** Its values are in seconds, because an arrow key moves it by 1 in Firefox. Other browsers move it by 1 %. */
export function TimeSlider() {
  store.shown.value;
  playback.moved.value;
  const atUs = playback.at(performance.now());
  return (
    <input
      type="range"
      class="time-slider"
      aria-label="Time in the run"
      aria-valuetext={`${formatSecond(atUs)} of ${formatSecond(runProgress.endUs)}`}
      min={store.snapshots.sinceUs / 1e6}
      max={runProgress.endUs / 1e6}
      step="any"
      value={atUs / 1e6}
      onPointerDown={pauseUntilRelease}
      onInput={({ currentTarget }) => jumpTo(currentTarget.valueAsNumber * 1e6)}
    />
  );
}

/** Follows the displayed time. After a jump, the pictures lag behind that time until the run has been computed so far. */
export function RunLength({ atUs }: { readonly atUs: number }) {
  store.shown.value;
  const { uptoUs, endUs, isOver } = runProgress;
  if (!isOver && atUs > uptoUs) return <span class="soft">loading…</span>;
  return <span class="run-length soft">of {formatSecond(endUs)}</span>;
}
