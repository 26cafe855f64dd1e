/** The playback controls: pause, step, speed, the slider, and the displayed time. */

import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { describeAge, describeDuration } from '../../../../shared/core/text/duration.ts';
import * as format from '../../../../shared/monitor/sentences/format.ts';
import { speeds } from '../../data/playback/playback.ts';
import { runProgress } from '../../data/playback/run-progress.ts';
import { everyFrame, everyInterval } from '../../data/state/animation.ts';
import { store, timeOfDay } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { keyNames } from '../../text/platform.ts';
import { stepToEvent } from '../input/actions.ts';
import { Select } from '../widgets/select.tsx';
import { RunLength, TimeSlider } from './time-slider.tsx';

/** Each speed is written as `1/10` or `1`. A URL may have set one that the list lacks. */
const listSpeeds = (current: number) =>
  [...new Set([...speeds, current])]
    .toSorted((a, b) => a - b)
    .map((speed) => [speed, speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}`] as const);

export function PlaybackControls() {
  const { playback } = store;
  const isPaused = playback.motion.value === 'still';
  return (
    <div class="transport" role="toolbar" aria-label="Playback">
      <button
        type="button"
        class="play"
        aria-pressed={isPaused}
        onClick={() => playback.toggle(performance.now())}
        title="Space"
      >
        {isPaused ? 'Resume' : 'Pause'}
      </button>
      <button type="button" class="sign" onClick={() => stepToEvent('before')} aria-label="Previous event" title=",">
        ‹
      </button>
      <button type="button" class="sign" onClick={() => stepToEvent('after')} aria-label="Next event" title="/">
        ›
      </button>
      <label class="speed soft">
        speed{' '}
        <Select
          options={listSpeeds(playback.speed.value)}
          value={playback.speed.value}
          onChange={(speed) => playback.setSpeed(speed, performance.now())}
        />
      </label>
      {isSimulated && <TimeSlider />}
      <PlayheadTime />
    </div>
  );
}

/**
 * The refresh interval of the displayed time. In live mode, the time is instead refreshed with each snapshot, together
 * with the other numbers.
 */
const refreshMs = 100;
/** If the displayed time is less than this behind live mode, it counts as live. */
const minLagUs = 50_000;

/**
 * Shows the time of day at the playhead, and a button that returns to live mode. In a simulation, the button returns to
 * the latest instant that has been shown, unless that is its end.
 */
function PlayheadTime() {
  const { playback } = store;
  const shown = useSignal({ atUs: -1, behindUs: 0 });
  useEffect(() => {
    let refreshedMs = 0;
    let lastSnapshot: unknown;
    let moved = 0;
    return everyFrame(
      (nowMs) => {
        const snapshot = store.shown.peek();
        const isDue = playback.motion.peek() === 'live' ? snapshot !== lastSnapshot : nowMs - refreshedMs >= refreshMs;
        if (!isDue && moved === playback.moved.peek()) return;
        moved = playback.moved.peek();
        refreshedMs = nowMs;
        lastSnapshot = snapshot;
        const atUs = playback.at(nowMs);
        shown.value = { atUs, behindUs: playback.live(nowMs) - atUs };
      },
      { moves: false },
    );
  }, []);
  const { atUs, behindUs } = shown.value;
  const isFinished = runProgress.isOver && runProgress.seenUs >= runProgress.uptoUs;
  const canReadMs = playback.motion.value === 'still' || playback.speed.value < 1;
  const lag = format.unbroken(behindUs < 10e6 ? describeDuration(behindUs, 100_000) : describeAge(behindUs));
  return (
    <p class="instant">
      <time>{atUs < 0 ? '–' : timeOfDay(atUs).slice(0, canReadMs ? undefined : 8)}</time>
      {isSimulated && <RunLength atUs={atUs} />}
      {store.isCutOff.value ? (
        <LastUpdate />
      ) : playback.motion.value === 'live' || behindUs < minLagUs || isFinished ? null : (
        <button type="button" class="to-live" onClick={() => playback.toLive()} title={keyNames.end}>
          {isSimulated ? `skip ${lag} ahead` : `${lag} behind · go live`}
        </button>
      )}
    </p>
  );
}

/** Shows the time since the connection was lost. */
function LastUpdate() {
  const lostMs = useRef(performance.now()).current;
  const nowMs = useSignal(lostMs);
  useEffect(() => everyInterval(1_000, () => (nowMs.value = performance.now())), []);
  return (
    <span class="unheard">connection lost {format.unbroken(describeAge((nowMs.value - lostMs) * 1_000))} ago</span>
  );
}
