/** Every arrow and every sentence of the elections, partitions, switches and changes agrees with the history. */
import { expect, it } from 'vitest';
import { expectTrueChanges, expectTruePartition } from '../../../helpers/swarm/change-facts.ts';
import { journalRun, randomJournalRun } from '../../../helpers/swarm/journal-run.ts';
import { expectTrueTelling, isLeaderEpisode } from '../../../helpers/swarm/leader-oracle.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

/** Returns all sentences of the run's episodes. */
function check(run) {
  expectTrueChanges(run);
  const episodes = run.journal.episodes.filter(isLeaderEpisode);
  for (const episode of episodes) if (episode.kind === 'partition') expectTruePartition(run, episode);
  const elections = episodes.filter(({ kind }) => kind === 'election');
  const starts = run.history.filter(({ kind }) => kind === 'election.started');
  expect(
    elections.flatMap((one) => one.starts.map(({ node, atUs }) => [node, atUs])),
    run.context,
  ).toEqual(starts.map(({ node, trueUs }) => [node, trueUs]));
  return episodes.flatMap((episode) => expectTrueTelling(run, episode));
}

it('tells random runs truly', () => {
  swarm(
    5,
    (seed) =>
      check(
        randomJournalRun(seed, {
          size: seed % 10 === 0 ? 10 : 5,
          instead: { mutex: seed % 2 === 0 ? null : 'central-lease' },
        }),
      ),
    'of-the-day',
  );
});

it('tells both leaders of a partition, and its end', () => {
  const sentences = check(journalRun(['5s partition kmc,mit,tapmi/sols,master', '9s heal'], { spanS: 15 }));
  expect(sentences).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^tapmi won in .*; master still led across the partition$/),
      'At the end of the partition, tapmi and master lead at the same time',
      'The messages to sols and master are blocked by the partition',
      'After that, master is the only leader',
    ]),
  );
});

it('names the crash that led to an election, and does not wait for a message to reach the dead leader', () => {
  expect(check(journalRun(['4s kill master'], { spanS: 8 }))).toEqual(
    expect.arrayContaining(['master crashed', 'The message to master does not arrive, because master is down']),
  );
});

it('follows the list that decided a ring election, which a returning leader can overturn', () => {
  const run = journalRun(['2820ms pause master', '3820ms resume master'], {
    seed: 5,
    instead: { election: 'ring' },
    spanS: 8,
  });
  expect(check(run)).toContain('master sends COORDINATOR with id 5 around the ring');
});

it('tells an election of ten members', () => {
  expect(check(journalRun(['4s kill n10'], { size: 10, spanS: 7, instead: { mutex: null } }))).toContain('n10 crashed');
});

it('does not call a leader a rival in the election that was held during its pause', () => {
  const sentences = check(journalRun(['4s pause master', '8s resume master'], { spanS: 11 }));
  expect(sentences).toContain('The message to master waits, because master is paused');
  expect(sentences.join()).not.toContain('still led');
});

it('does not say that a leader went down at its pause, or responded before it was killed', () => {
  const sentences = check(journalRun(['4s pause master', '5100ms kill master'], { spanS: 8 }));
  expect(sentences).toEqual(expect.arrayContaining(['master is paused', 'master goes down']));
  expect(sentences).not.toContain('master responds again');
});
