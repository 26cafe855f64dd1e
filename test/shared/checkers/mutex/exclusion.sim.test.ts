import { expect, it } from 'vitest';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';

it.each(['9000ppm', '2000000ppm'])('measures the grace period on the timers of a coordinator with %s', (drift) => {
  const scenario = scenarioOf({
    nodes: { a: {}, b: { drift }, c: {} },
    election: 'bully',
    mutex: { algorithm: 'central', think: 'off', hold: '8s' },
    timeline: ['3s enter c', '4s partition c/a,b', '4s enter b'],
    span: '15s',
  });
  const exclusion = verdictsOf(runScenario(scenario)).find(({ rule }) => rule === 'mutex.exclusion');
  expect(exclusion.verdict).toBe('expected-violation');
});
