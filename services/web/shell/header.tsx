/** The header of every view: the tabs, the connection status, and the buttons on the right. */

import { statusIcons } from '../components/widgets/icons.tsx';
import { Menu } from '../components/widgets/menu.tsx';
import { isOperating, operatorCapabilities, setOperating } from '../data/control/operator.ts';
import { recording } from '../data/playback/run-progress.ts';
import {
  drawsCluster,
  hidesCluster,
  isLecture,
  lessonName,
  openExercise,
  openView,
  store,
  toggleLecture,
  view,
} from '../data/state/model.ts';
import { isSimulated } from '../data/state/simulated.ts';
import type { View } from '../data/state/url-state.ts';
import { isLessonListOpen } from '../lessons/progress.ts';
import { chapterUrls } from '../text/chapters.ts';
import { dashboardUrl } from '../text/dashboards.ts';
import { viewDefinitions } from './views.tsx';

/**
 * The Operate switch, which turns on the controls that act on the cluster. Only operators (users who may send commands)
 * see it. It is off in a new tab, and each tab remembers the position of the switch.
 */
const OperateSwitch = () =>
  operatorCapabilities.value === null ? null : (
    <button
      type="button"
      class="operate-switch"
      role="switch"
      aria-checked={isOperating.value}
      onClick={() => setOperating(!isOperating.value)}
      title="Enables the keys that control the cluster: k, e, n, p, b"
    >
      Operate
    </button>
  );

export function Header({ openHelp }: { readonly openHelp: () => void }) {
  const showsCluster = !hidesCluster.value;
  return (
    <header class="top">
      <h1>
        <Logo />
        Lockstep
      </h1>
      <ViewTabs />
      <div class="controls">
        {/* The Overview's buttons need no switch. It comes first, so that nothing else moves when it appears. */}
        {drawsCluster.value && view.value !== 'home' && <OperateSwitch />}
        {drawsCluster.value && (
          <button
            type="button"
            class="lecture-switch"
            aria-pressed={isLecture.value}
            onClick={toggleLecture}
            title="A larger picture, for a projector (key: l)"
          >
            Lecture
          </button>
        )}
        {showsCluster && <ConnectionStatus />}
        {showsCluster && <Dashboards />}
        <button type="button" onClick={openHelp} title="?">
          Help
        </button>
      </div>
    </header>
  );
}

/** The views behind the More button. */
const furtherViews: readonly View[] = ['room', 'verdicts', 'history', 'lab'];

function ViewTabs() {
  const current = lessonName.value === undefined ? view.value : undefined;
  const tabOf = (name: View) => (
    <button
      key={name}
      type="button"
      aria-current={current === name ? 'page' : undefined}
      onClick={() => (name === 'exercises' && current === name ? openExercise('') : openView(name))}
    >
      {viewDefinitions[name].title}
    </button>
  );
  const further = furtherViews.find((name) => name === current);
  return (
    <nav class="views" aria-label="Views">
      {(['home', 'clocks', 'elections', 'lock'] as const).map(tabOf)}
      <button
        type="button"
        aria-current={current === undefined ? 'page' : undefined}
        onClick={() => (isLessonListOpen.value = true)}
        title="q"
      >
        Lessons
      </button>
      {tabOf('exercises')}
      {tabOf('code')}
      <Menu
        label={<>More{further && <span>: {viewDefinitions[further].title}</span>}</>}
        isCurrent={further !== undefined}
      >
        {furtherViews.map(tabOf)}
        <a href={chapterUrls.first}>Chapters</a>
      </Menu>
    </nav>
  );
}

/** A link to the displayed minute in Grafana, if the cluster has one. */
function Dashboards() {
  const hello = store.hello.value;
  if (!hello?.grafana) return null;
  const isLive = store.playback.motion.value === 'live';
  // In the past, the link changes with the displayed snapshot.
  const untilUs = isLive || store.shown.value === undefined ? undefined : store.shownUs() + hello.wallUs;
  return (
    <a
      class="dashboards"
      href={dashboardUrl(hello.grafana, untilUs, store.chosen.value)}
      target="_blank"
      rel="noopener"
      title="The same minute in Grafana"
    >
      Grafana
    </a>
  );
}

const connectionStatuses = {
  connecting: { shape: statusIcons.plain, text: 'connecting' },
  live: { shape: statusIcons.good, text: 'live' },
  reconnecting: { shape: statusIcons.warn, text: 'retrying' },
  refused: { shape: statusIcons.bad, text: 'access denied' },
  outdated: { shape: statusIcons.bad, text: 'out of date' },
} as const;

const playbackLabels = { still: 'paused', playing: 'replay' } as const;

/**
 * The status of the connection to the console. While the user views an earlier time, it shows "paused" or "replay"
 * instead.
 */
function ConnectionStatus() {
  const { is } = store.connection.value;
  const motion = store.playback.motion.value;
  const playbackLabel = is === 'live' && motion !== 'live' ? playbackLabels[motion] : undefined;
  const Shape = connectionStatuses[is].shape;
  return (
    <p class={`line ${playbackLabel ?? is}`} role="status">
      {playbackLabel === undefined ? <Shape /> : <statusIcons.plain />}
      {playbackLabel ??
        (isSimulated ? (recording.value === undefined ? 'simulated' : 'recorded') : connectionStatuses[is].text)}
    </p>
  );
}

/** The logo: two synchronised clocks. */
const Logo = () => (
  <svg class="mark" viewBox="0 0 32 24" aria-hidden="true" focusable="false">
    <circle cx="11" cy="12" r="9" class="one" />
    <circle cx="21" cy="12" r="9" class="two" />
    <path d="M11 12V6M21 12V6" class="hands" />
  </svg>
);
