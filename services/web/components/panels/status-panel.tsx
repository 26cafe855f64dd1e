/** The cluster's status in one sentence, and its algorithms. */

import { describeSetup } from '../../../../shared/monitor/sentences/algorithms.ts';
import { type StatusLine as StatusSummary, statusLineOf } from '../../data/analysis/status-line.ts';
import { showsClocks } from '../../data/state/display.ts';
import { store } from '../../data/state/model.ts';
import { StatusIcon } from '../widgets/icons.tsx';

const disconnected: StatusSummary = {
  text: 'Lockstep is not responding. This is the last known state.',
  tone: 'warn',
};

/** Returns the status sentence for the displayed time. */
export function currentStatusSentence(): StatusSummary | undefined {
  const state = store.shown.value;
  if (state === undefined) return undefined;
  const atUs = store.shownUs();
  const waitingSince = (id: number): number | undefined => store.lanes.at(id, 'wanted', atUs)?.fromUs;
  return store.isCutOff.value ? disconnected : statusLineOf(state, waitingSince, atUs, showsClocks.value);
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

export const Sentence = ({ text, tone }: StatusSummary) => (
  <p class={`sentence ${tone}`}>
    <StatusIcon tone={tone} />
    {text}
  </p>
);

export function StatusPanel() {
  const sentence = currentStatusSentence();
  if (sentence === undefined) return null;
  return (
    <section class="panel now" aria-labelledby="now-title">
      <h2 id="now-title" class="unseen">
        Now
      </h2>
      <Sentence {...sentence} />
      <RunningAlgorithms />
    </section>
  );
}
