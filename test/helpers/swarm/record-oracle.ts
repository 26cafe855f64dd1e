/** Checks every fact of a run's journal, of its steps and of its report against the history. */
import { expect } from 'vitest';
import { describeChangeInFull } from '../../../shared/monitor/sentences/changes.ts';
import { nameEpisode, writeRunReport } from '../../../shared/teaching/report/report.ts';
import { captureRun } from '../../../shared/teaching/report/run.ts';
import { expectTrueChanges, expectTruePartition } from './change-facts.ts';
import { expectTrueConvergence } from './clock-oracle.ts';
import { mixedFaults, randomJournalRun } from './journal-run.ts';
import { expectTrueTelling, isLeaderEpisode } from './leader-oracle.ts';
import { expectTrueLockEpisodes } from './lock-oracle.ts';

/** A run whose faults follow each other closely. */
export const mixedRun = (seed) => randomJournalRun(seed, mixedFaults);

export function expectTrueRecord(run) {
  expectTrueChanges(run);
  expectTrueLockEpisodes(run, run.endUs);
  for (const episode of run.journal.episodes) {
    if (episode.kind === 'partition') expectTruePartition(run, episode);
    if (episode.kind === 'convergence') expectTrueConvergence(run, episode);
    if (isLeaderEpisode(episode)) expectTrueTelling(run, episode);
  }
}

export const reportedRunOf = ({ journal, nodeLabels, setup }) =>
  captureRun(journal, { nodes: nodeLabels.nodes, setup });

export const textsOf = (html, name) =>
  [...html.matchAll(new RegExp(`<${name}>(.*?)</${name}>`, 'gs'))].map(([, text]) =>
    text.replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(code)),
  );

/** The report has the journal's changes and episodes, in their order, and no gap in a sentence or a picture. */
export function expectWholeReport(run) {
  const reported = reportedRunOf(run);
  const html = writeRunReport(reported).sections.join('');
  expect(html, run.context).not.toMatch(/undefined|NaN|Infinity|\bnull\b|\[object/);
  expect(
    textsOf(html, 'td').filter((_, i) => i % 2 === 1),
    run.context,
  ).toEqual(reported.changes.map((change) => describeChangeInFull(change, run.nodeLabels.nameOf)));
  const headings = textsOf(html, 'h2').flatMap((text) => /^\d+\. (.*)/.exec(text)?.[1] ?? []);
  const due = reported.episodes.filter((one) => one.kind !== 'switch' || headings.includes(nameEpisode(one, reported)));
  expect(headings, run.context).toEqual(due.map((episode) => nameEpisode(episode, reported)));
}
