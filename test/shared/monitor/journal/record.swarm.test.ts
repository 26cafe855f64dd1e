/** Every fact of a report agrees with the history, in runs whose faults follow each other closely. */
import { it } from 'vitest';
import { expectTrueChanges, expectTruePartition } from '../../../helpers/swarm/change-facts.ts';
import { expectTrueConvergence } from '../../../helpers/swarm/clock-oracle.ts';
import { mixedFaults, randomJournalRun } from '../../../helpers/swarm/journal-run.ts';
import { expectTrueTelling, isLeaderEpisode } from '../../../helpers/swarm/leader-oracle.ts';
import { expectTrueLockEpisodes } from '../../../helpers/swarm/lock-oracle.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

const spanS = 24;

it('records runs with mixed faults truly', () => {
  swarm(
    10,
    (seed) => {
      const run = randomJournalRun(seed, { ...mixedFaults, spanS });
      expectTrueChanges(run);
      expectTrueLockEpisodes(run, spanS * 1e6);
      for (const episode of run.journal.episodes) if (episode.kind === 'partition') expectTruePartition(run, episode);
      for (const episode of run.journal.episodes.filter(isLeaderEpisode)) expectTrueTelling(run, episode);
      for (const episode of run.journal.episodes)
        if (episode.kind === 'convergence') expectTrueConvergence(run, episode);
    },
    'of-the-day',
  );
});
