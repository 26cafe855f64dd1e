/** The figures that a measurement of a checkout records, with their medians. */
import { formatTable } from '../../../shared/core/text/table.ts';
import { summariseTimes } from '../summary.ts';
import type { Checkout } from './checkout.ts';

export interface Figure {
  readonly name: string;
  readonly unit: string;
  readonly median: number;
  readonly samples: readonly number[];
}

/** What a measurement works on, and reports to. */
export interface Measuring {
  readonly checkout: Checkout;
  /** Names the current step. */
  show(text: string): void;
  record(name: string, unit: string, sample: number): void;
}

export function addSample(figures: readonly Figure[], name: string, unit: string, sample: number): readonly Figure[] {
  const index = figures.findIndex((figure) => figure.name === name);
  const samples = [...(figures[index]?.samples ?? []), sample];
  const figure = { name, unit, median: summariseTimes(samples).medianMs, samples };
  return index < 0 ? [...figures, figure] : figures.with(index, figure);
}

const round = (value: number): string => (value < 100 ? value.toPrecision(3) : value.toFixed(0));

export const formatFigures = (figures: readonly Figure[]): readonly string[] =>
  formatTable([
    ['figure', 'median', 'min', 'max', 'samples'],
    ...figures.map(({ name, unit, median, samples }) => [
      `${name} (${unit})`,
      ...[median, Math.min(...samples), Math.max(...samples)].map(round),
      `${samples.length}`,
    ]),
  ]);
