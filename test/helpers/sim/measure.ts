/** Runs a whole experiment as one batch, as `simulate` does on one thread. */

import { wholeBatchOf } from '../../../shared/simulation/simulator/batches.ts';
import {
  type ClockExperiment,
  combineClockBatches,
  type MeasuredClocks,
  runClockBatch,
} from '../../../shared/simulation/simulator/measure-clocks.ts';
import {
  combineElectionBatches,
  type ElectionBatch,
  type ElectionExperiment,
  type MeasuredElection,
  runElectionBatch,
} from '../../../shared/simulation/simulator/measure-election.ts';
import {
  combineMutexBatches,
  type MeasuredMutex,
  type MutexExperiment,
  runMutexBatch,
} from '../../../shared/simulation/simulator/measure-mutex.ts';
import { runToEnd } from '../../../shared/simulation/simulator/slices.ts';
import type { HistoryListener } from '../unit/dispatch.ts';

export const measureClocks = (experiment: ClockExperiment): MeasuredClocks =>
  combineClockBatches(experiment, [runToEnd(runClockBatch(experiment, wholeBatchOf(experiment)))]);

export const measureElection = (experiment: ElectionExperiment, observe?: HistoryListener): MeasuredElection =>
  combineElectionBatches(experiment, [
    runToEnd(runElectionBatch(experiment, wholeBatchOf(experiment), observe)) as ElectionBatch,
  ]);

export const measureMutex = (experiment: MutexExperiment, observe?: HistoryListener): MeasuredMutex =>
  combineMutexBatches(experiment, [runToEnd(runMutexBatch(experiment, wholeBatchOf(experiment), observe))]);
