/** The playhead's buttons: which instant the page shows, whether it moves, and how fast. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { step } from '../../input/actions.ts';
import { speeds } from '../../playback/playback.ts';
import { east, isLecture, isPredicting, store } from '../../state/model.ts';
import { everyFrame } from '../../state/motion.ts';
import { isChoosing, telling } from '../../stories/telling.ts';
import { dashboardsAt } from '../../text/dashboards.ts';
import * as format from '../../text/format.ts';
import { Choice } from '../widgets/choice.tsx';

/** `1/50`, `1`, `10`. */
const speedText = (speed: number): string => (speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}`);
const options = speeds.map((value) => ({ value, text: speedText(value) }));

export function Transport() {
  const { playback } = store;
  const isStill = playback.motion.value === 'still';
  return (
    <div class="transport" role="toolbar" aria-label="Playhead">
      <button type="button" class="play" aria-pressed={isStill} onClick={() => playback.toggle(performance.now())} title="Space">
        {isStill ? 'Resume' : 'Pause'}
      </button>
      <button type="button" class="sign" onClick={() => step('before')} aria-label="To the event before" title=",">
        ‹
      </button>
      <button type="button" class="sign" onClick={() => step('after')} aria-label="To the next event" title="/">
        ›
      </button>
      <Choice label="Speed" options={options} chosen={playback.speed.value} choose={(speed) => playback.setSpeed(speed, performance.now())} />
      <button type="button" aria-pressed={telling.value !== undefined} onClick={() => (isChoosing.value = true)} title="Page down">
        Stories
      </button>
      <button
        type="button"
        class="predict-switch"
        aria-pressed={isPredicting.value}
        onClick={() => (isPredicting.value = !isPredicting.peek())}
        title="q"
      >
        Predict
      </button>
      <button type="button" class="lecture-switch" aria-pressed={isLecture.value} onClick={() => (isLecture.value = !isLecture.peek())} title="l">
        Lecture
      </button>
      <Dashboards />
      <Instant />
    </div>
  );
}

/** The way to Grafana, where there is one. */
function Dashboards() {
  const hello = store.hello.value;
  const isLive = store.playback.motion.value === 'live';
  // The state shown changes as the playhead moves.
  store.shown.value;
  if (!hello?.grafana) return null;
  const until = isLive ? undefined : store.shownUs() + hello.wallUs;
  return (
    <a
      class="dashboards"
      href={dashboardsAt(hello.grafana, until, store.chosen.value)}
      target="_blank"
      rel="noopener"
      title="The same minute in Grafana"
    >
      Dashboards
    </a>
  );
}

/** How often the time of day is renewed, in milliseconds, unless it is live: then it comes with all other numbers, in the same frame. */
const renewMs = 100;
/** Less than this nobody is behind. */
const leastUs = 50_000;

/** The time of day that the page shows, and the way back to live. */
function Instant() {
  const { playback, hello } = store;
  const shown = useSignal({ atUs: -1, behindUs: 0 });
  useEffect(() => {
    let renewedMs = 0;
    let renewed: unknown;
    let moved = 0;
    return everyFrame((nowMs) => {
      const numbers = store.shown.peek();
      const isDue = playback.motion.peek() === 'live' ? numbers !== renewed : nowMs - renewedMs >= renewMs;
      if (!isDue && moved === playback.moved.peek()) return;
      moved = playback.moved.peek();
      renewedMs = nowMs;
      renewed = numbers;
      const atUs = playback.at(nowMs);
      shown.value = { atUs, behindUs: playback.live(nowMs) - atUs };
    });
  }, []);
  const { atUs, behindUs } = shown.value;
  return (
    <p class="instant">
      <time>{atUs < 0 ? '–' : format.timeOfDay((hello.value?.wallUs ?? 0) + atUs, east())}</time>
      {store.connection.value.is === 'reconnecting' ? (
        <LastHeard />
      ) : playback.motion.value === 'live' || behindUs < leastUs ? (
        <span class="soft">{playback.motion.value === 'still' ? 'paused' : 'live'}</span>
      ) : (
        <button type="button" class="to-live" onClick={() => playback.toLive()} title="End">
          {format.behind(behindUs)} behind · to live
        </button>
      )}
    </p>
  );
}

/** Since when nothing was heard: what is shown is as old as that. */
function LastHeard() {
  const since = useSignal({ lostMs: performance.now(), nowMs: performance.now() });
  useEffect(() => {
    const timer = setInterval(() => (since.value = { ...since.peek(), nowMs: performance.now() }), 1_000);
    return () => clearInterval(timer);
  }, []);
  return <span class="unheard">last heard {format.behind((since.value.nowMs - since.value.lostMs) * 1_000)} ago</span>;
}
