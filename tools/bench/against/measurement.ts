/**
 * Runs measurements on two checkouts, one after another. A measurement that cannot run, or that fails, does not stop
 * the others.
 */
import { Failure } from '../../../services/common/cli/failure.ts';
import type { BenchObserver } from '../subject.ts';
import type { Checkout } from './checkout.ts';
import {
  type MeasurementResult,
  type Quotient,
  type Sample,
  type Side,
  sidesInRound,
  summariseSamples,
} from './figures.ts';

export interface Measurement {
  readonly title: string;
  /** The default number of samples of each figure and checkout. */
  readonly rounds: number;
  readonly quotients?: readonly Quotient[];
  /** Returns why this machine cannot make the measurement, or `undefined` if it can. */
  findObstacle?(): string | undefined;
  measure(context: MeasurementContext): Promise<void>;
}

/** One checkout's part of a round. */
export interface Turn {
  readonly side: Side;
  readonly checkout: Checkout;
  /** Names the current step in the progress line. */
  show(step: string): void;
  record(name: string, unit: string, value: number): void;
}

export interface MeasurementContext {
  readonly rounds: number;
  /** Use the smallest sizes. */
  readonly quick: boolean;
  /** Returns two turns for each round, one for each checkout. */
  turns(rounds?: number): readonly Turn[];
  /** Adds a line below the figures. */
  note(text: string): void;
}

/** Thrown if a measurement finds out only after its start that this machine cannot make it. */
export class Unmeasurable extends Failure {}

export interface ComparisonPlan {
  readonly checkouts: Readonly<Record<Side, Checkout>>;
  readonly measurements: readonly (readonly [name: string, measurement: Measurement])[];
  /** Replaces the default of each measurement. */
  readonly rounds: number | undefined;
  readonly quick: boolean;
}

export async function compareCheckouts(
  plan: ComparisonPlan,
  observer: BenchObserver<readonly MeasurementResult[]>,
): Promise<readonly MeasurementResult[]> {
  const results: MeasurementResult[] = [];
  for (const [name, measurement] of plan.measurements) {
    const position = plan.measurements.length > 1 ? ` (${results.length + 1} of ${plan.measurements.length})` : '';
    const result = await runMeasurement(name, measurement, plan, {
      show: (text) => observer.show(`${name}${position}: ${text}`),
      update: (partial) => observer.update([...results, partial]),
    });
    results.push(result);
    observer.update([...results]);
  }
  return results;
}

async function runMeasurement(
  name: string,
  measurement: Measurement,
  plan: ComparisonPlan,
  observer: BenchObserver<MeasurementResult>,
): Promise<MeasurementResult> {
  const samples: Sample[] = [];
  const notes: string[] = [];
  const summarise = (status: MeasurementResult['status'], reason?: string): MeasurementResult => ({
    name,
    title: measurement.title,
    status,
    ...(reason === undefined ? {} : { reason }),
    figures: summariseSamples(samples, measurement.quotients),
    notes: [...notes],
  });
  const createTurn = (side: Side, round: string): Turn => ({
    side,
    checkout: plan.checkouts[side],
    show: (step) => observer.show(`${round}${side} checkout, ${step}`),
    record(figure, unit, value) {
      samples.push({ name: figure, unit, side, value });
      observer.update(summarise('incomplete'));
    },
  });
  const rounds = plan.rounds ?? (plan.quick ? 1 : measurement.rounds);
  const turns = (count = rounds): readonly Turn[] =>
    Array.from({ length: count }, (_, i) =>
      sidesInRound(i).map((side) => createTurn(side, count > 1 ? `round ${i + 1} of ${count}, ` : '')),
    ).flat();

  observer.update(summarise('incomplete'));
  const obstacle = measurement.findObstacle?.();
  if (obstacle !== undefined) return summarise('skipped', obstacle);
  try {
    await measurement.measure({ rounds, quick: plan.quick, turns, note: (text) => void notes.push(text) });
    return summarise('measured');
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return summarise(error instanceof Unmeasurable ? 'skipped' : 'failed', error.message);
  }
}
