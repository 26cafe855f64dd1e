/** The facts of a run: as a short text for a reviewer, and as the kinds that its steps use. */

import { Store } from '../../../services/web/data/state/store.ts';
import { correctionAt } from '../../../services/web/views/clocks/corrections.ts';
import { entriesUpTo, sourceOf } from '../../../services/web/views/lock/source.ts';
import { formatElapsed } from '../../../shared/core/text/duration.ts';
import { fitSpanUs } from '../../../shared/monitor/journal/fits.ts';
import { describeChangeInFull } from '../../../shared/monitor/sentences/changes.ts';
import { describeCloseUp } from '../../../shared/monitor/sentences/convergence.ts';
import { chartOfRun } from '../../../shared/monitor/steps/clocks/charts.ts';
import { draftCorrection } from '../../../shared/monitor/steps/clocks/explain.ts';
import { headlineOf } from '../../../shared/monitor/steps/election/facts.ts';
import { cutEntry, entryExplainer } from '../../../shared/monitor/steps/lock/entry.ts';
import { summaryOf } from '../../../shared/monitor/steps/partition.ts';
import { explainerOf } from '../../../shared/monitor/steps/tell.ts';
import { nameEpisode } from '../../../shared/teaching/report/report.ts';
import { pageOf } from '../sim/clock-runs.ts';
import { plain } from '../sim/stories.ts';
import { reportedRunOf } from '../swarm/record-oracle.ts';

export const width = 760;
const maxEntries = 4;

/** The first and the last ordinary correction of each kind, as Clocks shows them. The others are alike. */
export function ordinaryCorrectionsOf(run) {
  const page = pageOf(run);
  return [...Map.groupBy(page.decisions, ({ kind, event }) => `${kind} ${event.kind}`).values()]
    .flatMap((alike) => [...new Set([alike[0], alike.at(-1)])])
    .map((one) => correctionAt(page, one, Math.min(run.endUs, one.event.trueUs + 1e6), fitSpanUs));
}

/** Some ordinary entries of the lock, as Lock shows them: those of the run's last seconds. */
export function ordinaryEntriesOf({ frames, endUs }) {
  const store = new Store();
  for (const frame of frames) store.apply(frame, 0);
  const mutex = store.snapshots.last.state.mutex?.algorithm;
  const lastSwitchUs = store.journal.lastAt('switch')?.toUs ?? 0;
  const entries = mutex === undefined ? [] : entriesUpTo(store, endUs);
  return entries
    .filter(({ requestUs }) => requestUs > lastSwitchUs)
    .slice(-maxEntries)
    .map((entry) => cutEntry(sourceOf(store), mutex, entry, entries, endUs));
}

const factsIn = ({ text = [], working = [], note = [] } = {}) => [...text, ...working, ...note];

function factsOfCorrection(correction, nodeLabels) {
  const { subject, outcome, title, key, working, messages, steps } = draftCorrection(correction, nodeLabels);
  return [subject, outcome, title, ...key, ...working, ...factsIn(messages), ...steps.flatMap(factsIn)];
}

/** `ordinary` has the results of the two functions above. */
export function kindsOfFactsIn({ journal, nodeLabels }, ordinary) {
  const stepsOf = (explainer, one) => [
    ...explainer.figures(one, nodeLabels, width),
    ...explainer.story(one, nodeLabels, width).steps,
  ];
  const steps = [
    ...journal.episodes.flatMap((episode) => stepsOf(explainerOf(episode), episode)),
    ...ordinary.entries.flatMap((entry) => stepsOf(entryExplainer, entry)),
  ];
  const corrections = [...journal.episodes.flatMap((one) => one.corrections ?? []), ...ordinary.corrections];
  const headlines = { election: headlineOf, partition: summaryOf };
  const facts = [
    ...journal.episodes.flatMap((episode) => headlines[episode.kind]?.(episode) ?? []),
    ...steps.flatMap((step) => factsIn(step.facts)),
    ...corrections.flatMap((one) => factsOfCorrection(one, nodeLabels)),
    ...(chartOfRun(journal, nodeLabels)?.notes ?? []),
  ];
  return facts.map(({ kind }) => kind);
}

/** The sentences of the report, in order of time. Below an episode's heading are the captions of its figures. */
export function writeFacts(run) {
  const { nodeLabels } = run;
  const reported = reportedRunOf(run);
  const captionsOf = (episode) =>
    explainerOf(episode)
      .figures(episode, nodeLabels, width)
      .map(({ text }) => text)
      .filter((text) => text !== `${explainerOf(episode).headline(episode, nodeLabels)}.`);
  const entries = [
    ...reported.changes.map((one) => [one.fromUs, describeChangeInFull(one, nodeLabels.nameOf)]),
    ...reported.episodes
      .filter(({ kind }) => kind !== 'switch')
      .map((one) => [one.fromUs, `* ${nameEpisode(one, reported)}`, ...captionsOf(one).map((text) => `  ${text}`)]),
    ...reported.curve.closeUps.map((one) => [one.fromUs, `* Close-up: ${describeCloseUp(one, 0).text}`]),
  ];
  const lines = entries
    .toSorted(([a], [b]) => a - b)
    .flatMap(([atUs, ...texts]) =>
      texts.map((text, i) => `${(i === 0 ? formatElapsed(atUs) : '').padStart(15)}  ${text}`),
    );
  return plain(`${lines.join('\n')}\n`);
}
