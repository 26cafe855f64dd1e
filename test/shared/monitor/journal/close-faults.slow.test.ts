/** What the journal records of faults that follow each other closely, or that leave no event. */
import { expect, it } from 'vitest';
import { RunJournal } from '../../../../shared/monitor/journal/run-journal.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { captureRun } from '../../../../shared/teaching/report/run.ts';
import { readScenarioText } from '../../../helpers/swarm/chapter-scenario.ts';
import { journalRun } from '../../../helpers/swarm/journal-run.ts';

function journalOf(nodes, ...timeline) {
  const file = { lockstep: 6, name: 'a', nodes, election: 'bully', span: '20s', timeline };
  const run = runScenario(readScenarioText(JSON.stringify(file)));
  const journal = new RunJournal(run);
  for (const event of run.history) journal.observe(event);
  return journal.finish(run.scenario.span);
}

const changesOf = ({ changes }) =>
  changes.slice(1).map(({ fromUs, kind, nodes, commands = [] }) => [fromUs / 1e6, kind, nodes, commands[0]?.verb]);
const episodesOf = ({ episodes }, kind) => episodes.filter((episode) => episode.kind === kind);

it('has the election between the kills of two leaders', () => {
  expect(episodesOf(journalOf(5, '3s kill master', '6s kill sols'), 'election').slice(1)).toMatchObject([
    { winners: [4], cause: { fromUs: 3e6, nodes: [5] } },
    { winners: [3], cause: { fromUs: 6e6, nodes: [4] } },
  ]);
});

it('does not take two steps for a scramble', () => {
  const journal = journalOf(3, '8s step 1 2s', '8.5s step 2 -2s');
  expect(changesOf(journal).map(([atS, , , verb]) => [atS, verb])).toEqual([
    [8, 'step'],
    [8.5, 'step'],
  ]);
  expect(episodesOf(journal, 'convergence').map(({ origin }) => origin)).not.toContain('scramble');
});

it('has all who were told to request the lock, although the first holder is killed at once', () => {
  const requests = ['mit', 'tapmi', 'sols', 'master'].map((name) => `6020ms enter ${name}`);
  const { journal } = journalRun(['6s enter kmc', ...requests, '6050ms kill kmc'], { instead: { mutex: 'central' } });
  const [crowd] = episodesOf(journal, 'crowd');
  expect(crowd.own.map(({ node }) => node).toSorted()).toEqual([1, 2, 3, 4, 5]);
});

it('gives the episodes of one command the same cause in the report', () => {
  const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
  const { journal, nodeLabels, setup } = journalRun(names.map((name) => `8s kill ${name}`));
  const crashes = episodesOf(captureRun(journal, { nodes: nodeLabels.nodes, setup }), 'crash');
  expect(crashes.map(({ node, cause }) => [node, cause.nodes.length])).toEqual([
    [4, 5],
    [5, 5],
  ]);
});
