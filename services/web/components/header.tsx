/** The ways to every view, who leads, how far the clocks are apart, and whether the page is live: what one sees from the last row. */

import { moodOf } from '../analysis/spread.ts';
import { recording } from '../playback/reach.ts';
import { store, view } from '../state/model.ts';
import { views } from '../state/place.ts';
import { isSimulated } from '../state/simulated.ts';
import * as format from '../text/format.ts';
import { OperateSwitch } from './operate/switch.tsx';
import { contents } from './views.tsx';
import { Crown, shapes } from './widgets/icons.tsx';

const moods = {
  unknown: { shape: shapes.plain, text: 'no clock known yet' },
  converging: { shape: shapes.warn, text: 'converging' },
  calm: { shape: shapes.good, text: 'within the claimed bounds' },
} as const;

export function Header({ openHelp }: { readonly openHelp: () => void }) {
  return (
    <header class="top">
      <h1>
        <Mark />
        Lockstep
      </h1>
      <Views />
      <Facts />
      <div class="controls">
        <Line />
        <OperateSwitch />
        <button type="button" onClick={openHelp} title="?">
          Help
        </button>
      </div>
    </header>
  );
}

/** The only part that is rendered again with the numbers. */
function Facts() {
  const state = store.shown.value;
  const mood = state === undefined ? 'unknown' : moodOf(state);
  const Mood = moods[mood].shape;
  return (
    <>
      <p class="fact leader" title={state?.term === null || state === undefined ? '' : `term ${state.term}`}>
        <span class="label">leader</span>
        {state?.leader ? (
          <strong>
            <Crown />
            {state.leader} <span class="soft">term {format.term(state.term)}</span>
          </strong>
        ) : (
          <strong class="soft">nobody</strong>
        )}
      </p>
      <p class="fact">
        <span class="label">up</span>
        <strong>{state === undefined ? '–' : `${state.nodes.filter((n) => n.up).length} of ${state.nodes.length}`}</strong>
      </p>
      <p class={`spread ${mood}`} title="The largest difference between two members’ clocks">
        <span class="label">spread</span>
        <strong>{format.span(state?.spreadUs)}</strong>
        <span class="mood">
          <Mood />
          <span class="word">{moods[mood].text}</span>
        </span>
      </p>
    </>
  );
}

const Views = () => (
  <nav class="views" aria-label="Views">
    {views.map((name) => (
      <button key={name} type="button" aria-current={view.value === name ? 'page' : undefined} onClick={() => (view.value = name)}>
        {contents[name].title}
      </button>
    ))}
  </nav>
);

const lines = {
  connecting: { shape: shapes.plain, text: 'connecting' },
  live: { shape: shapes.good, text: 'live' },
  reconnecting: { shape: shapes.warn, text: 'retrying' },
  refused: { shape: shapes.bad, text: 'not admitted' },
} as const;

const motions = { still: 'paused', playing: 'replay' } as const;

/** The state of the page's own line to the control room. */
function Line() {
  const { is } = store.connection.value;
  const motion = store.playback.motion.value;
  const shown = is === 'live' && motion !== 'live' ? motions[motion] : undefined;
  const Shape = lines[is].shape;
  return (
    <p class={`line ${shown ?? is}`} role="status">
      {shown === undefined ? <Shape /> : <shapes.plain />}
      {shown ?? (isSimulated ? (recording.value === undefined ? 'simulated' : 'recorded') : lines[is].text)}
    </p>
  );
}

/** Two clocks, their hands in step. */
const Mark = () => (
  <svg class="mark" viewBox="0 0 32 24" aria-hidden="true" focusable="false">
    <circle cx="11" cy="12" r="9" class="one" />
    <circle cx="21" cy="12" r="9" class="two" />
    <path d="M11 12V6M21 12V6" class="hands" />
  </svg>
);
