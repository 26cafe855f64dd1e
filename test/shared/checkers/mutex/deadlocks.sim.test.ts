/** A deadlock of Maekawa's lock is reported if and only if the history shows one. This also tests the oracle. */
import { expect, it } from 'vitest';
import { deadlock } from '../../../../shared/scenarios/catalog/mutex/crash.ts';
import { checkRun, verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';
import { checkDeadlocks } from '../../../helpers/swarm/deadlock-oracle.ts';

const runOf = (fields) => runScenario(scenarioOf({ lockstep: 5, span: '10s', ...fields }));
const findDeadlock = (run) => verdictsOf(run).find(({ kind }) => kind === 'deadlock');
const claim = (cycle, atUs) => [
  { rule: 'mutex.votes', kind: 'deadlock', isViolated: true, finding: `deadlock: ${cycle} wait for each other`, atUs },
];

const holderKilled = {
  nodes: ['a', 'b', 'c', 'd', 'e'],
  election: 'bully',
  mutex: { algorithm: 'maekawa', hold: '800ms' },
  timeline: ['3s enter a', '3.3s enter b', '3.4s enter c', '3.6s kill a'],
};
const votesTakenBack = {
  nodes: ['a', 'b', 'c'],
  mutex: { algorithm: 'maekawa', hold: '500ms', think: '100ms', onCrash: 'suspect' },
  timeline: ['3s pause c'],
};

it.each([
  ['are with a crashed node', holderKilled, 'b -> c -> b'],
  ['were taken back or released', votesTakenBack, 'c -> a -> c'],
])('finds no deadlock if the votes %s', (_, fields, falseCycle) => {
  const run = runOf(fields);
  expect(findDeadlock(run)).toBeUndefined();
  expect(checkDeadlocks(run, verdictsOf(run))).toEqual([]);
  expect(checkDeadlocks(run, claim(falseCycle, 10e6))).not.toEqual([]);
});

it('passes a run in which the holder has only crashed', () =>
  expect(checkRun(runOf(holderKilled)).unexpected).toEqual([]));

it('finds no deadlock while the arbiters wait for the end of their grace period', () => {
  const scenario = scenarioOf({
    nodes: ['a', 'b'],
    timeline: ['1s enter a', '1s enter b'],
    mutex: 'maekawa',
    span: '4s',
  });
  const run = runScenario({ ...scenario, mutex: { ...scenario.mutex, grace: 5e6 } });
  expect(run.history.filter(({ kind }) => kind === 'mutex.entered')).toEqual([]);
  expect(findDeadlock(run)).toBeUndefined();
});

it('finds a true deadlock, which the oracle accepts and would miss in a verdict', () => {
  const run = runScenario({ ...deadlock, span: 20e6 });
  expect(findDeadlock(run).nodes).toEqual(expect.arrayContaining(['kmc', 'mit', 'tapmi']));
  expect(checkDeadlocks(run, verdictsOf(run))).toEqual([]);
  expect(checkDeadlocks(run, [])).toEqual([expect.stringContaining('no deadlock is reported')]);
});

it.each([
  ['block', '4s kill c'],
  ['suspect', '4s pause c'],
])('finds a true deadlock beside a fault of another node, with %s and %s', (onCrash, fault) => {
  const run = runOf({
    nodes: ['a', 'b', 'c'],
    delay: '10ms',
    mutex: { algorithm: 'maekawa', yields: false, onCrash },
    timeline: ['3s enter a', '3s enter b', fault],
  });
  expect(findDeadlock(run).finding).toContain('a -> b -> a');
  expect(checkDeadlocks(run, verdictsOf(run))).toEqual([]);
});
