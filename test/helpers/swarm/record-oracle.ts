/** Checks every fact of a report against the history, in a run whose faults follow each other closely. */
import { expectTrueChanges, expectTruePartition } from './change-facts.ts';
import { expectTrueConvergence } from './clock-oracle.ts';
import { mixedFaults, randomJournalRun } from './journal-run.ts';
import { expectTrueTelling, isLeaderEpisode } from './leader-oracle.ts';
import { expectTrueLockEpisodes } from './lock-oracle.ts';

const spanS = 24;

export function expectTrueRecord(seed) {
  const run = randomJournalRun(seed, { ...mixedFaults, spanS });
  expectTrueChanges(run);
  expectTrueLockEpisodes(run, spanS * 1e6);
  for (const episode of run.journal.episodes) {
    if (episode.kind === 'partition') expectTruePartition(run, episode);
    if (episode.kind === 'convergence') expectTrueConvergence(run, episode);
    if (isLeaderEpisode(episode)) expectTrueTelling(run, episode);
  }
}
