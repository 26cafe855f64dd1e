/**
 * Tests that checkers give the same verdicts whether they share a dispatcher or not, also across faults and switches.
 */
import { expect, it } from 'vitest';
import { ClockChecker } from '../../../shared/checkers/clock/clock.ts';
import { Dispatcher } from '../../../shared/checkers/dispatcher.ts';
import { ElectionChecker } from '../../../shared/checkers/election/election.ts';
import { MutexChecker } from '../../../shared/checkers/mutex/mutex.ts';
import { ppm } from '../../../shared/core/time.ts';
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';

const createCheckers = (dispatcher?: Dispatcher) => [
  new ClockChecker({ rho: ppm(200) }, dispatcher),
  new ElectionChecker(undefined, undefined, dispatcher),
  new MutexChecker({ algorithm: 'central' }, undefined, dispatcher),
];

it('checkers that share a dispatcher give the verdicts that they give alone', () => {
  const timeline = [
    '3s partition kmc / mit',
    '5s heal',
    '8s switch election=ring mutex=suzuki-kasami',
    '12s crash tapmi',
    '14s restart tapmi',
  ];
  const read = readScenario({
    lockstep: 1,
    name: 'x',
    nodes: 3,
    election: 'bully',
    mutex: 'central',
    span: '20s',
    timeline,
  });
  const { history } = runScenario(read.ok ? read.scenario : expect.fail(read.errors.join()));
  const dispatcher = new Dispatcher();
  const [together, alone] = [createCheckers(dispatcher), createCheckers()];
  const verdictsOf = (checkers: typeof alone) => checkers.flatMap((checker) => checker.verdicts());
  for (const [i, event] of history.entries()) {
    dispatcher.observe(event);
    for (const checker of alone) checker.observe(event);
    if (i % 100 === 0) expect(verdictsOf(together)).toEqual(verdictsOf(alone));
  }
  expect(verdictsOf(together)).toEqual(verdictsOf(alone));
  expect(verdictsOf(together).map(({ rule }) => rule)).toEqual(
    expect.arrayContaining(['clock.bound', 'ring.hops', 'mutex.census']),
  );
});
