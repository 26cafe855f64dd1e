/** Every fact of a report agrees with the history, in runs whose faults follow each other closely. */
import { it } from 'vitest';
import { expectTrueChanges, expectTruePartition } from '../../../helpers/swarm/change-facts.ts';
import { expectTrueConvergence } from '../../../helpers/swarm/clock-oracle.ts';
import { mixedFaults, randomJournalRun } from '../../../helpers/swarm/journal-run.ts';
import { expectTrueTelling, isLeaderEpisode } from '../../../helpers/swarm/leader-oracle.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

it('records runs with mixed faults truly', () => {
  swarm(
    10,
    (seed) => {
      const run = randomJournalRun(seed, mixedFaults);
      expectTrueChanges(run);
      for (const episode of run.journal.episodes) if (episode.kind === 'partition') expectTruePartition(run, episode);
      for (const episode of run.journal.episodes.filter(isLeaderEpisode)) expectTrueTelling(run, episode);
      for (const episode of run.journal.episodes)
        if (episode.kind === 'convergence') expectTrueConvergence(run, episode);
    },
    'of-the-day',
  );
});
