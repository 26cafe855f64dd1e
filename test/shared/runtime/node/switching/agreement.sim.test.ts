/** A switch reaches every member, and loses no request for the lock. */
import { expect, it } from 'vitest';
import { checkRun } from '../../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../../helpers/sim/scenario-of.ts';

it.each([
  ['25s', 'expected-violation'],
  ['35s', 'holds'],
])('a member misses a switch until 30 s, so at %s the verdict is %s', (span, verdict) => {
  const timeline = ['2s partition a/b,c --for 28s', '3s switch --clock cristian'];
  const { verdicts, held } = checkRun(runScenario(scenarioOf({ nodes: ['a', 'b', 'c'], span, timeline })));
  expect(verdicts.find(({ rule }) => rule === 'switch.agreement')?.verdict).toBe(verdict);
  expect(held).toBe(true);
});

it.each([
  ['before its node learns of the switch', 'a', '4s'],
  ['before the new lock opens', 'b', '2.01s'],
])('a request that is made %s is granted', (_, node, at) => {
  const timeline = ['2s partition a/b --for 4s', '2s switch --mutex raymond', `${at} enter ${node}`];
  const { history } = runScenario(
    scenarioOf({ nodes: ['a', 'b'], mutex: { algorithm: 'central' }, span: '10s', timeline }),
  );
  expect(history.filter(({ kind }) => kind === 'mutex.entered')).toHaveLength(1);
});
