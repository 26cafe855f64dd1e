/** The header: the view tabs, the leader, the clock spread and the connection status. It is readable from the back of a lecture hall. */

import { convergenceOf } from '../analysis/spread.ts';
import { recording } from '../playback/run-progress.ts';
import { store, view } from '../state/model.ts';
import { isSimulated } from '../state/simulated.ts';
import { views } from '../state/url-state.ts';
import * as format from '../text/format.ts';
import { OperateSwitch } from './operate/switch.tsx';
import { viewDefinitions } from './views.tsx';
import { Crown, statusIcons } from './widgets/icons.tsx';

const spreadStatuses = {
  unknown: { shape: statusIcons.plain, text: 'no clock data yet' },
  converging: { shape: statusIcons.warn, text: 'converging' },
  calm: { shape: statusIcons.good, text: 'within the error bounds' },
} as const;

export function Header({ openHelp }: { readonly openHelp: () => void }) {
  return (
    <header class="top">
      <h1>
        <Logo />
        Lockstep
      </h1>
      <ViewTabs />
      <ClusterSummary />
      <div class="controls">
        <ConnectionStatus />
        <OperateSwitch />
        <button type="button" onClick={openHelp} title="?">
          Help
        </button>
      </div>
    </header>
  );
}

/** The only part of the header that renders again on every snapshot. */
function ClusterSummary() {
  const state = store.shown.value;
  const spreadStatus = state === undefined ? 'unknown' : convergenceOf(state);
  const StatusIcon = spreadStatuses[spreadStatus].shape;
  return (
    <>
      <p class="fact leader" title={state?.term === null || state === undefined ? '' : `term ${state.term}`}>
        <span class="label">leader</span>
        {state?.leader ? (
          <strong>
            <Crown />
            {state.leader} <span class="soft">term {format.formatTermNumber(state.term)}</span>
          </strong>
        ) : (
          <strong class="soft">none</strong>
        )}
      </p>
      <p class="fact">
        <span class="label">up</span>
        <strong>{state === undefined ? '–' : `${state.nodes.filter((n) => n.up).length} of ${state.nodes.length}`}</strong>
      </p>
      <p class={`spread ${spreadStatus}`} title="The largest difference between two members’ clocks">
        <span class="label">spread</span>
        <strong>{format.formatTimeSpan(state?.spreadUs)}</strong>
        <span class="mood">
          <StatusIcon />
          <span class="word">{spreadStatuses[spreadStatus].text}</span>
        </span>
      </p>
    </>
  );
}

const ViewTabs = () => (
  <nav class="views" aria-label="Views">
    {views.map((name) => (
      <button key={name} type="button" aria-current={view.value === name ? 'page' : undefined} onClick={() => (view.value = name)}>
        {viewDefinitions[name].title}
      </button>
    ))}
  </nav>
);

const connectionStatuses = {
  connecting: { shape: statusIcons.plain, text: 'connecting' },
  live: { shape: statusIcons.good, text: 'live' },
  reconnecting: { shape: statusIcons.warn, text: 'retrying' },
  refused: { shape: statusIcons.bad, text: 'access denied' },
} as const;

const playbackLabels = { still: 'paused', playing: 'replay' } as const;

/** The status of the connection to the console, or the playback mode if the playhead is not live. */
function ConnectionStatus() {
  const { is } = store.connection.value;
  const motion = store.playback.motion.value;
  const playbackLabel = is === 'live' && motion !== 'live' ? playbackLabels[motion] : undefined;
  const Shape = connectionStatuses[is].shape;
  return (
    <p class={`line ${playbackLabel ?? is}`} role="status">
      {playbackLabel === undefined ? <Shape /> : <statusIcons.plain />}
      {playbackLabel ?? (isSimulated ? (recording.value === undefined ? 'simulated' : 'recorded') : connectionStatuses[is].text)}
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
