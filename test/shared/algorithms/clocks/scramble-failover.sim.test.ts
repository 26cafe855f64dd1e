/** Clocks that jump just before the leader fails come together again under the next leader. */
import { expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { errorAt } from '../../../../shared/runtime/oracle.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

it.each([
  ['berkeley', '10300ms'],
  ['berkeley', '12500ms'],
  ['cristian', '10300ms'],
])('the clocks converge under %s if the leader is killed at %s, after a scramble at 10s', (clock, at) => {
  const timeline = ['10s scramble', `${at} kill master`];
  const run = runScenario(
    readScenario({ lockstep: 1, name: 'test', nodes: 5, election: 'bully', clock, span: '50s', timeline }).scenario,
  );
  const errors = [1, 2, 3, 4].map((id) =>
    errorAt(
      run.history.findLast(({ kind, node }) => kind === 'clock.line' && node === id),
      50e6,
    ),
  );
  expect(Math.max(...errors) - Math.min(...errors)).toBeLessThan(20_000);
  expect(verdictsOf(run).filter(isFailure)).toEqual([]);
});
