/** In safe mode, a member that has lost its disk waits before it votes, even for itself. */
import { expect, it } from 'vitest';
import { verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';

it('election.agreement allows for that wait with a slow failure detector', () => {
  const election = { mode: 'safe', detector: { missed: 40 } };
  const scenario = scenarioOf({ nodes: ['p1'], election, span: '72s', timeline: ['16.5s wipe p1 --for 5s'] });
  expect(verdictsOf(runScenario(scenario)).find(({ rule }) => rule === 'election.agreement')?.verdict).toBe('holds');
});
