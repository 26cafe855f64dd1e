/** The figures that are used to compare runs. */

import { expect, it } from 'vitest';
import { milliseconds } from '../../../../shared/core/time.ts';
import { constantDelay } from '../../../../shared/runtime/faults/delay.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { figuresOf } from '../../../../shared/simulation/report/figures.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { measureMutex } from '../../../helpers/sim/measure.ts';

const runNamed = (name: string) => {
  const run = runScenario(scenarios.find((scenario) => scenario.name === name) ?? expect.fail(name));
  const { verdicts } = checkRun(run);
  return { verdicts, leaderships: figuresOf(run, { verdicts }).elections };
};

it('count one leadership if the leader is appointed and never changes', () =>
  expect(runNamed('berkeley-four').leaderships).toBe(1));

it('count as many leaderships as the checkers', () => {
  const { verdicts, leaderships } = runNamed('split-classic');
  expect(leaderships).toBeGreaterThan(1);
  expect(verdicts.find(({ rule }) => rule === 'election.one-per-term')?.detail).toMatch(
    new RegExp(`^${leaderships} terms? had a leader,`),
  );
});

function figuresOfFile(fields: object) {
  const read = readScenario({ lockstep: 1, name: 'stuck', nodes: 3, span: '30s', ...fields });
  const run = runScenario(read.ok ? read.scenario : expect.fail(read.errors.join()));
  return figuresOf(run, checkRun(run));
}

it('count a pending request until the end of the run', () => {
  const { entries, waits } = figuresOfFile({
    election: 'bully',
    mutex: 'ricart-agrawala',
    timeline: ['4s kill mit', '10s enter kmc'],
  });
  expect({ entries, waits }).toEqual({ entries: 0, waits: { meanMs: 20_000, longestMs: 20_000, pending: 1 } });
});

it('count the request of a node that crashes until the crash', () => {
  const { waits } = figuresOfFile({
    election: 'bully',
    mutex: 'ricart-agrawala',
    timeline: ['4s kill mit', '10s enter kmc', '15s kill kmc'],
  });
  expect(waits).toEqual({ meanMs: 5_000, longestMs: 5_000, pending: 0 });
});

it('count the time without a leader until the end of the run, not until the last event', () => {
  expect(figuresOfFile({ timeline: ['10s kill tapmi'] }).leaderless.longestMs).toBe(20_000);
});

it('count pending requests in a measurement too', () => {
  const lock = { algorithm: 'ricart-agrawala' } as const;
  const { mutex } = measureMutex({
    lock,
    nodes: 3,
    down: [2],
    entries: 5,
    delay: constantDelay(milliseconds(5)),
    loss: 0,
    runs: 1,
    seed: 1,
  });
  expect(mutex).toMatchObject({ entries: 0, waits: { pending: 2 } });
  expect(mutex.waits.p50Ms).toBeGreaterThanOrEqual(30_000);
});
