/**
 * An experiment gives the same bytes whether its runs form one batch or several, and a stopped batch gives a sound
 * result.
 */

import { describe, expect, it } from 'vitest';
import { milliseconds, none, ppm, seconds } from '../../../../shared/core/time.ts';
import { constantDelay, uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import {
  type Batch,
  type Repeated,
  splitIntoBatches,
  wholeBatchOf,
} from '../../../../shared/simulation/simulator/batches.ts';
import {
  type ClockExperiment,
  canSplitClockRuns,
  combineClockBatches,
  runClockBatch,
} from '../../../../shared/simulation/simulator/measure-clocks.ts';
import {
  combineElectionBatches,
  type ElectionExperiment,
  runElectionBatch,
} from '../../../../shared/simulation/simulator/measure-election.ts';
import {
  combineMutexBatches,
  type MutexExperiment,
  runMutexBatch,
} from '../../../../shared/simulation/simulator/measure-mutex.ts';
import { runToEnd, type Sliced } from '../../../../shared/simulation/simulator/slices.ts';
import { measureClocks, measureElection, measureMutex } from '../../../helpers/sim/measure.ts';

const common = { nodes: 4, delay: uniformDelay(milliseconds(5), milliseconds(25)), loss: 0, runs: 5, seed: 3 };
const clocks: ClockExperiment = {
  ...common,
  ...{
    clock: 'berkeley',
    drift: ppm(50),
    offset: milliseconds(30),
    span: seconds(12),
    leastDelay: none,
    gamma: milliseconds(20),
    liars: 0,
  },
  ...{ samples: 8, attempts: 8, acceptWithin: milliseconds(200), estimator: 'min-rtt', average: 'gamma' },
};
const election: ElectionExperiment = {
  ...common,
  algorithm: 'bully',
  mode: 'classic',
  down: [],
  initiators: [1],
  span: undefined,
};
const mutex: MutexExperiment = { ...common, lock: { algorithm: 'maekawa' }, down: [], entries: 20 };

function inPairs<E extends Repeated, R>(
  experiment: E,
  run: (experiment: E, batch: Batch) => Sliced<R | undefined>,
): readonly R[] {
  const batches = splitIntoBatches(experiment, 2_000 * experiment.runs);
  expect(batches.map(({ seeds }) => seeds.length)).toEqual([2, 2, 1]);
  return batches.map((batch) => runToEnd(run(experiment, batch)) ?? expect.fail());
}

describe('several batches give the bytes of one', () => {
  it.each<Partial<ClockExperiment>>([
    {},
    { clock: 'cristian', loss: 0.2, transactions: 10 },
    { liars: 1 },
    { liars: 1, average: 'mean' },
  ])('clocks %j', (change) => {
    const experiment = { ...clocks, ...change };
    expect(JSON.stringify(combineClockBatches(experiment, inPairs(experiment, runClockBatch)))).toBe(
      JSON.stringify(measureClocks(experiment)),
    );
  });

  it.each([0, 0.3])('elections with a loss of %d', (loss) => {
    const experiment = { ...election, loss };
    expect(JSON.stringify(combineElectionBatches(experiment, inPairs(experiment, runElectionBatch)))).toBe(
      JSON.stringify(measureElection(experiment)),
    );
  });

  it('locks', () =>
    expect(JSON.stringify(combineMutexBatches(mutex, inPairs(mutex, runMutexBatch)))).toBe(
      JSON.stringify(measureMutex(mutex)),
    ));
});

it('clock runs are not split if a message can be faster than the assumed minimum', () =>
  expect([5, 6].map((ms) => canSplitClockRuns({ ...clocks, leastDelay: milliseconds(ms) }))).toEqual([true, false]));

describe('a batch that is stopped', () => {
  function stopAfter<R>(slices: number, work: Sliced<R>): R {
    for (let slice = 0; ; slice++) {
      const step = work.next(slice >= slices);
      if (step.done === true) return step.value;
    }
  }

  it('has the result of an experiment with fewer runs', () => {
    const batch = stopAfter(2, runMutexBatch(mutex, wholeBatchOf(mutex)));
    expect(batch.runs).toBe(2);
    expect(combineMutexBatches(mutex, [batch])).toEqual(measureMutex({ ...mutex, runs: 2 }));
  });

  it('describes the start of a long run, without a false alarm', () => {
    const batch = stopAfter(2, runMutexBatch({ ...mutex, entries: 1_000_000 }, wholeBatchOf(mutex)));
    expect(batch.runs).toBe(0);
    expect(batch.totals.entries).toBeGreaterThan(10);
    expect(new Set(batch.verdicts.map(({ verdict }) => verdict))).toEqual(new Set(['holds']));
  });

  it('has no result if its election cannot have finished', () => {
    const large = { ...election, nodes: 60, delay: constantDelay(milliseconds(10)) };
    expect(stopAfter(1, runElectionBatch(large, wholeBatchOf(large)))).toBeUndefined();
  });
});
