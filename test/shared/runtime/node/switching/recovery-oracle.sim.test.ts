/** The recovery oracle notices each kind of failure. The runs are healthy, and events are removed from the history. */
import { expect, it } from 'vitest';
import { runScenario } from '../../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../../helpers/sim/scenario-of.ts';
import { observeRecovery } from '../../../../helpers/swarm/recovery-oracle.ts';

const fields = {
  nodes: { a: { offset: '400ms' }, b: {}, c: {} },
  election: 'bully',
  mutex: { algorithm: 'central', think: 'off' },
  span: '12s',
  timeline: ['4s switch --clock cristian', '6s enter a'],
};
const run = runScenario(scenarioOf(fields));

it('finds nothing in a healthy run', () =>
  expect(observeRecovery(run)).toMatchObject({ lastFaultUs: 6e6, missed: [] }));

it.each([
  ['leader', 'election.elected'],
  ['algorithms', 'node.switched'],
  ['lock', 'mutex.entered'],
  ['clocks', 'clock.line'],
])('misses the goal "%s" if one node has no %s', (goal, kind) => {
  const history = run.history.filter((event) => event.kind !== kind || event.node !== 1 || event.trueUs === 0);
  expect(observeRecovery({ ...run, history })?.missed).toMatchObject([{ goal, forUs: 6e6 }]);
});

it('judges each side of a lasting partition alone, and no run whose links stay bad', () => {
  const observe = (fault: string) => observeRecovery(runScenario(scenarioOf({ ...fields, timeline: [fault] })));
  expect(observe('3s partition a/b,c')?.missed).toEqual([]);
  expect(observe('3s lose all 0.5')).toBeUndefined();
});
