import { expect, it } from 'vitest';
import { withContainerTiming } from '../../../../services/lab/runner/container-timing.ts';
import { sharedEnvironment } from '../../../../services/lab/runner/environment.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

const changed = scenarios.filter((scenario) => withContainerTiming(scenario) !== scenario);

it("changes only the lab sheet's elections among the built-in scenarios", () =>
  expect(changed.map(({ name }) => name)).toEqual([
    'bully-10-crashed',
    'bully-9-crashed',
    'ring-8-crashed',
    'ring-678-crashed',
  ]));

it.each(changed)('$name still holds, with a timeout of seconds', (scenario) => {
  const timed = withContainerTiming(scenario);
  expect(sharedEnvironment(timed).ELECTION_OK_MS).toBe('3000');
  expect(checkRun(runScenario(timed)).held).toBe(true);
});

it('leaves a scenario alone that kills a node during the election', () => {
  const [scenario] = changed;
  const late = { ...scenario, timeline: [...scenario.timeline, { at: milliseconds(170), verb: 'kill', node: 'p9' }] };
  expect(withContainerTiming(late)).toBe(late);
});
