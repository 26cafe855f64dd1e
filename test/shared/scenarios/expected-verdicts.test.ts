/** A file of format version 1 is not failed by an invariant that it could not name. */
import { expect, it } from 'vitest';
import { scenarioRunRecord } from '../../../shared/histories/file/run-record.ts';
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import { checkRun, compareWithExpectations } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';

const cutOff = (fields: object) =>
  runScenario(
    readScenario({ name: 'x', nodes: 3, span: '15s', timeline: ['0s partition kmc/mit/tapmi'], ...fields }).scenario,
  );

it('passes a version 1 file whose clocks are cut off, and records the verdict for a replay', () => {
  const run = cutOff({ lockstep: 1 });
  const result = checkRun(run);
  expect(result.verdicts).toContainEqual(
    expect.objectContaining({ rule: 'clock.progress', verdict: 'expected-violation' }),
  );
  expect(result.held).toBe(true);
  const record = scenarioRunRecord(run, result, { release: '0.3.0', runtime: 'simulator', seed: 1 });
  expect(record.scenario?.verdicts).toEqual({ 'clock.progress': 'expected-violation' });
});

it.each([
  [1, {}, 'clock.progress', 'expected-violation', true],
  [1, {}, 'clock.progress', 'bug', false],
  [1, {}, 'clock.bound', 'expected-violation', false],
  [1, { 'clock.progress': 'holds' }, 'clock.progress', 'expected-violation', false],
  [2, {}, 'clock.progress', 'expected-violation', false],
])('version %i that expects %j: %s with the verdict %s passes: %s', (lockstep, verdicts, rule, verdict, held) => {
  const run = cutOff({ lockstep, span: '0s', expect: { verdicts } });
  expect(compareWithExpectations(run, [{ rule, verdict, detail: '' }]).held).toBe(held);
});

it('passes a file that expects a wrong count of several elections, the last of which is unfinished', () => {
  const { scenario } = readScenario({
    lockstep: 5,
    name: 'two-elections',
    nodes: 3,
    election: { algorithm: 'bully', begins: 'manual' },
    delay: '10ms',
    span: '3s',
    timeline: ['1s elect 2', '2990ms elect 1'],
    expect: { verdicts: { 'election.counts': 'expected-violation' } },
  });
  expect(checkRun(runScenario(scenario)).held).toBe(true);
  expect(checkRun(runScenario({ ...scenario, span: 4e6 })).held).toBe(false);
});
