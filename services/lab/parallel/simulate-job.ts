/** The runs of `lockstep simulate` as a job. Each part is one batch of runs. */
import { type Batch, splitIntoBatches, wholeBatchOf } from '../../../shared/simulation/simulator/batches.ts';
import {
  type ClockBatch,
  type ClockExperiment,
  canSplitClockRuns,
  runClockBatch,
} from '../../../shared/simulation/simulator/measure-clocks.ts';
import {
  type ElectionBatch,
  type ElectionExperiment,
  runElectionBatch,
} from '../../../shared/simulation/simulator/measure-election.ts';
import {
  type MutexBatch,
  type MutexExperiment,
  runMutexBatch,
} from '../../../shared/simulation/simulator/measure-mutex.ts';
import type { Sliced } from '../../../shared/simulation/simulator/slices.ts';
import type { JobDefinition } from './job.ts';

export type Simulation = { readonly steps: number } & (
  | { readonly kind: 'clock'; readonly experiment: ClockExperiment }
  | { readonly kind: 'election'; readonly experiment: ElectionExperiment }
  | { readonly kind: 'mutex'; readonly experiment: MutexExperiment }
);

export interface BatchResults {
  readonly clock: ClockBatch;
  readonly election: ElectionBatch;
  readonly mutex: MutexBatch;
}
type AnyBatchResult = BatchResults[keyof BatchResults];

export const batchesOf = ({ kind, experiment, steps }: Simulation): readonly Batch[] =>
  kind === 'clock' && !canSplitClockRuns(experiment) ? [wholeBatchOf(experiment)] : splitIntoBatches(experiment, steps);

function runBatch({ kind, experiment }: Simulation, batch: Batch): Sliced<AnyBatchResult | undefined> {
  if (kind === 'clock') return runClockBatch(experiment, batch);
  return kind === 'election' ? runElectionBatch(experiment, batch) : runMutexBatch(experiment, batch);
}

export const job: JobDefinition<Simulation, AnyBatchResult> = {
  url: import.meta.url,
  create(simulation) {
    const batches = batchesOf(simulation);
    return { parts: batches.length, run: (part) => runBatch(simulation, batches[part] as Batch) };
  },
};
