/** Every arrow and every fact of the elections, partitions, switches and changes agrees with the history. */
import { expect, it } from 'vitest';
import { layOutInGroups } from '../../../../shared/diagrams/in-groups.ts';
import { explainerOf } from '../../../../shared/monitor/steps/tell.ts';
import { expectTrueChanges, expectTruePartition } from '../../../helpers/swarm/change-facts.ts';
import { clusterOf, journalRun, randomJournalRun } from '../../../helpers/swarm/journal-run.ts';
import { expectTrueTelling, isLeaderEpisode } from '../../../helpers/swarm/leader-oracle.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

/** Returns all facts of the run's episodes. */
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

const factsOf = (kind, facts) => facts.filter((fact) => fact.kind === kind);
const reasonsOf = (facts) => factsOf('not-arrived', facts).map(({ reason, receivers }) => [reason, ...receivers]);
const stepsOf = (node, facts) =>
  factsOf('node-step', facts).flatMap(({ nodes, step }) => (nodes.includes(node) ? step.kind : []));

it('tells both leaders of a partition, and its end', () => {
  const facts = check(journalRun(['5s partition kmc,mit,tapmi/sols,master', '9s heal'], { spanS: 15 }));
  expect(facts).toContainEqual(expect.objectContaining({ winners: [3], rivals: [5], isPartitioned: true }));
  expect(reasonsOf(facts)).toContainEqual(['cut', 4, 5]);
  expect(facts).toContainEqual({ kind: 'leaders', moment: 'end', leaders: [3, 5] });
  expect(facts).toContainEqual({ kind: 'leaders', moment: 'afterwards', leaders: [5] });
});

it('names the crash that led to an election, and does not wait for a message to reach the dead leader', () => {
  const facts = check(journalRun(['4s kill master'], { spanS: 8 }));
  expect(factsOf('change', facts).at(-1).change).toMatchObject({ kind: 'crashed', nodes: [5] });
  expect(reasonsOf(facts)).toContainEqual(['receiver-down', 5]);
});

it('follows the list that decided a ring election, which a returning leader can overturn', () => {
  const run = journalRun(['2820ms pause master', '3820ms resume master'], {
    seed: 5,
    instead: { election: 'ring' },
    spanS: 8,
  });
  expect(check(run)).toContainEqual({ kind: 'announced', node: 5, name: 'COORDINATOR', winner: 5 });
});

it('tells an election of ten members', () => {
  const facts = check(journalRun(['4s kill n10'], { size: 10, spanS: 7, instead: { mutex: null } }));
  expect(factsOf('change', facts).at(-1).change).toMatchObject({ kind: 'crashed', nodes: [10] });
});

it('does not call a leader a rival in the election that was held during its pause', () => {
  const facts = check(journalRun(['4s pause master', '8s resume master'], { spanS: 11 }));
  expect(reasonsOf(facts)).toContainEqual(['paused', 5]);
  expect(factsOf('election-result', facts).flatMap(({ rivals }) => rivals)).toEqual([]);
});

it('does not say that a leader went down at its pause, or responded before it was killed', () => {
  const steps = stepsOf(5, check(journalRun(['4s pause master', '5100ms kill master'], { spanS: 8 })));
  expect(steps).toEqual(expect.arrayContaining(['is-paused', 'goes-down']));
  expect(steps).not.toContain('responds-again');
});

it('tells an OK that misses its timeout as too late, and draws its arrival after the wait', () => {
  // With heartbeats, a node goes on waiting for a higher node that it trusts.
  const scenario = { ...clusterOf(), election: { ...clusterOf().election, begins: 'manual' } };
  const run = journalRun(['4s delay master:sols constant:450ms 2s', '4500ms elect sols'], { scenario, spanS: 7 });
  const election = run.journal.episodes.find(({ kind, fromUs }) => kind === 'election' && fromUs === 4.5e6);
  expect(stepsOf(4, expectTrueTelling(run, election))).toContain('gets-late-reply');
  const [{ picture }] = explainerOf(election).figures(election, run.nodeLabels, 800);
  const { arrows, marks } = layOutInGroups(picture.diagram, picture.groups, 800, 13);
  const ok = arrows.find(({ from, to }) => from === 5 && to === 4);
  const wait = marks.find(({ kind }) => kind === 'wait');
  expect([ok.fromX < wait.x, wait.x < ok.toX]).toEqual([true, true]);
});
