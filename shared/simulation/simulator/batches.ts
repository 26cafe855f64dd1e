/**
 * Splits the runs of an experiment into batches that can be simulated independently, and so on several threads. The
 * batches depend only on the experiment, and their results are combined in order. So the result is the same, however
 * the batches were shared out.
 */

import { moreSevere, type Verdict } from '../../checkers/verdict.ts';
import type { NodeId } from '../../core/protocol.ts';
import { stream } from '../../core/random.ts';
import type { Delay } from '../../runtime/faults/delay.ts';
import { addCounts, type MessageCount, zeroCount } from '../../runtime/history.ts';
import { mapSlices, type Sliced } from './slices.ts';

export interface Repeated {
  readonly runs: number;
  readonly seed: number;
}

/** What every experiment has. The ids of the members start at 1. */
export interface Experiment extends Repeated {
  readonly nodes: number;
  readonly delay: Delay;
  readonly loss: number;
}

export interface Measured {
  readonly seed: number;
  /** The leader at the end of the last run, or `null` if there was none. */
  readonly leader: NodeId | null;
  readonly messages: Readonly<Record<string, MessageCount>>;
  readonly delivered: number;
  readonly verdicts: readonly Verdict[];
}

export interface Batch {
  /** One seed for each run. */
  readonly seeds: Uint32Array;
  /** Whether the batch has the last run of the experiment. */
  readonly isLast: boolean;
}

export interface BatchResult {
  /**
   * The number of finished runs. Zero means that the first run was stopped, and that the result describes that run
   * until then.
   */
  readonly runs: number;
}

/**
 * A batch takes about 20 ms: long enough to outweigh its set-up, and short enough for all threads to finish together.
 */
const stepsPerBatch = 4_000;
/** The results of all batches stay in memory. */
const maxBatches = 10_000;

/** Returns all runs as one batch. */
export function wholeBatchOf({ runs, seed }: Repeated): Batch {
  const random = stream(seed, 'runs');
  return { seeds: Uint32Array.from({ length: runs }, () => Math.floor(random() * 0x1_0000_0000)), isLast: true };
}

/** `steps` is the estimated size of the whole experiment. */
export function splitIntoBatches(experiment: Repeated, steps: number): readonly Batch[] {
  const { runs } = experiment;
  const { seeds } = wholeBatchOf(experiment);
  const size = Math.max(1, Math.floor((runs * stepsPerBatch) / steps), Math.ceil(runs / maxBatches));
  return Array.from({ length: Math.ceil(runs / size) }, (_, i) => ({
    seeds: seeds.subarray(i * size, (i + 1) * size),
    isLast: (i + 1) * size >= runs,
  }));
}

/**
 * Calls `runOnce` for each seed, and returns the number of runs for which it returned `true` (finished). A request to
 * stop interrupts only the first run, and otherwise takes effect between runs, so that a result never mixes finished
 * and unfinished runs.
 */
export function* runEachSeed(
  { seeds, isLast }: Batch,
  runOnce: (seed: number, isLastRun: boolean) => Sliced<boolean>,
): Sliced<number> {
  for (const [index, seed] of seeds.entries()) {
    const isFinished = yield* mapSlices(runOnce(seed, isLast && index === seeds.length - 1), function* (fraction) {
      return (yield (index + fraction) / seeds.length) && index === 0;
    });
    if (!isFinished) return index;
    if (yield (index + 1) / seeds.length) return index + 1;
  }
  return seeds.length;
}

export function addMessages(
  totals: Record<string, MessageCount>,
  counts: Iterable<readonly [string, MessageCount]>,
): void {
  for (const [kind, count] of counts) totals[kind] = addCounts(totals[kind] ?? zeroCount, count);
}

/** Adds the message counts of all batches. */
export function totalMessagesOf(
  batches: readonly Pick<Measured, 'messages'>[],
): Pick<Measured, 'messages' | 'delivered'> {
  const messages: Record<string, MessageCount> = {};
  for (const batch of batches) addMessages(messages, Object.entries(batch.messages));
  return { messages, delivered: Object.values(messages).reduce((n, count) => n + count.delivered, 0) };
}

/** For each invariant, returns the first of its most severe verdicts. */
export function mostSevereOf(verdicts: readonly Verdict[]): readonly Verdict[] {
  const byInvariant = new Map<string, Verdict>();
  for (const verdict of verdicts) byInvariant.set(verdict.rule, moreSevere(byInvariant.get(verdict.rule), verdict));
  return [...byInvariant.values()];
}

export const sumOf = <T>(items: readonly T[], of: (item: T) => number): number =>
  items.reduce((total, item) => total + of(item), 0);
export const maxOf = <T>(items: readonly T[], of: (item: T) => number): number =>
  items.reduce((max, item) => Math.max(max, of(item)), 0);
