/** The cluster's status in one sentence, its latest changes, which can be replayed slowly, and its algorithms. */

import { type StatusLine as StatusSummary, statusLineOf } from '../../data/analysis/status-line.ts';
import { showsClocks } from '../../data/state/display.ts';
import { store, utcOffsetMinutes } from '../../data/state/model.ts';
import { describeSetup } from '../../text/algorithms.ts';
import { formatTimeOfDay } from '../../text/format.ts';
import { partlyKnownText } from '../../text/states.ts';
import { replaySlowly } from '../input/actions.ts';
import { statusIcons } from '../widgets/icons.tsx';

const disconnected: StatusSummary = {
  text: 'Lockstep is not responding. This is the last known state.',
  tone: 'warn',
};

/** Returns the status sentence for the displayed time. */
export function currentStatusSentence(): StatusSummary | undefined {
  const state = store.shown.value;
  if (state === undefined) return store.partial.value && { text: partlyKnownText, tone: 'plain' };
  const atUs = store.shownUs();
  const waitingSince = (id: number): number | undefined => store.lanes.at(id, 'wanted', atUs)?.fromUs;
  return store.connection.value.is === 'reconnecting'
    ? disconnected
    : statusLineOf(state, waitingSince, atUs, showsClocks.value);
}

function RunningAlgorithms() {
  const setup = store.shown.value?.setup;
  if (setup == null) return null;
  const parts = describeSetup(setup, store.hello.value?.hasFixedLeader ?? false);
  return (
    <p class="running">
      {parts
        .filter(({ part }) => part !== 'clocks' || showsClocks.value)
        .map(({ part, title }) => `${part}: ${title}`)
        .join(' · ')}
    </p>
  );
}

export function StatusPanel() {
  const sentence = currentStatusSentence();
  const changes = store.notable.value;
  const wallUs = store.hello.value?.wallUs ?? 0;
  if (sentence === undefined) return null;
  const { text, tone } = sentence;
  const Shape = statusIcons[tone];
  return (
    <section class="panel now" aria-labelledby="now-title">
      <h2 id="now-title" class="unseen">
        Now
      </h2>
      <p class={`sentence ${tone}`}>
        <Shape />
        {text}
      </p>
      <ul>
        {changes.map((change) => (
          <li key={change.id} class={change.tone}>
            <span class="text">
              <time>{formatTimeOfDay(wallUs + change.atUs, utcOffsetMinutes()).slice(0, 8)}</time>
              {change.text}
            </span>
            <button
              type="button"
              onClick={() => replaySlowly(change.atUs)}
              aria-label={`Replay slowly: ${change.text}`}
            >
              Replay
            </button>
          </li>
        ))}
      </ul>
      <RunningAlgorithms />
    </section>
  );
}
