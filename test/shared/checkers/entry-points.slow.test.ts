/**
 * Tests that `run`, `replay` and the web UI agree, and that asking for verdicts changes none. The swarm does the same
 * for more clusters.
 */
import { expect, it } from 'vitest';
import { checkerOf, verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { randomCluster } from '../../../shared/simulation/simulator/random-cluster.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { verdictsAtEntryPoints } from '../../helpers/sim/entry-points.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';

it.each([
  ['a Maekawa cluster whose waits form a cycle for a moment', 'mutex.votes', randomCluster(12)],
  [
    'a crash of a leader that was never corrected',
    'clock.progress',
    scenarioOf({ nodes: 3, clock: 'cristian', election: 'bully', span: '20s', timeline: ['14288ms kill tapmi 776ms'] }),
  ],
  [
    'a node that restarts at once, and one that ends paused',
    'election.agreement',
    scenarioOf({ nodes: 3, election: 'bully', span: '25s', timeline: ['3s restart tapmi', '23s pause kmc'] }),
  ],
])('run, replay and the web UI give the same verdicts for %s', (_, invariant, scenario) => {
  const { run, replay, web } = verdictsAtEntryPoints(scenario);
  expect(Object.keys(run)).toContain(invariant);
  expect({ replay, web }).toEqual({ replay: run, web: run });
});

it.each([3, 12])('asking for verdicts changes no later verdict of the random cluster %i', (seed) => {
  const run = runScenario({ ...randomCluster(seed), span: 25e6 });
  const checker = checkerOf(run.scenario);
  for (const [i, event] of run.history.entries()) {
    checker.observe(event);
    if (i % 50 === 0) checker.finalVerdicts(event.trueUs + (i % 200 === 0 ? 60e6 : 0));
  }
  expect(checker.finalVerdicts(25e6)).toEqual(verdictsOf(run));
});
