/** Turns the samples of two checkouts into figures: a median for each checkout, and their ratio. */

import { median as exactMedian } from '../../../shared/core/maths.ts';
import { formatTable } from '../../../shared/core/text/table.ts';

export type Side = 'this' | 'other';

export interface Sample {
  readonly name: string;
  readonly unit: string;
  readonly side: Side;
  readonly value: number;
}

/** A figure that is one median divided by another median of the same checkout. */
export interface Quotient {
  readonly name: string;
  readonly numerator: string;
  readonly denominator: string;
}

export interface Figure {
  readonly name: string;
  readonly unit: string;
  /** `null` if the checkout has no sample. */
  readonly this: number | null;
  readonly other: number | null;
  /** `this` divided by `other`. */
  readonly ratio: number | null;
  /** Absent for a quotient. */
  readonly samples?: Readonly<Record<Side, readonly number[]>>;
}

/**
 * The order of the checkouts in a round, counted from 0. It alternates, so that a machine that gets slower or faster
 * favours neither.
 */
export const sidesInRound = (round: number): readonly Side[] =>
  round % 2 === 0 ? ['this', 'other'] : ['other', 'this'];

const median = (values: readonly number[]): number | null => (values.length === 0 ? null : exactMedian(values));
const divide = (a: number | null, b: number | null): number | null =>
  a === null || b === null || b === 0 ? null : a / b;

/**
 * Returns the figures in the order of their first samples. Each quotient that can be computed follows the later of its
 * two figures.
 */
export function summariseSamples(samples: readonly Sample[], quotients: readonly Quotient[] = []): readonly Figure[] {
  const figures: Figure[] = [];
  const find = (name: string): Figure | undefined => figures.find((figure) => figure.name === name);
  for (const [name, group] of Map.groupBy(samples, (sample) => sample.name)) {
    const valuesOf = (side: Side): readonly number[] =>
      group.filter((sample) => sample.side === side).map(({ value }) => value);
    const values = { this: valuesOf('this'), other: valuesOf('other') };
    figures.push({ ...createFigure(name, group[0]?.unit ?? '', (side) => median(values[side])), samples: values });
    for (const quotient of quotients.filter((candidate) => find(candidate.name) === undefined)) {
      const [numerator, denominator] = [find(quotient.numerator), find(quotient.denominator)];
      if (numerator && denominator)
        figures.push(createFigure(quotient.name, 'times', (side) => divide(numerator[side], denominator[side])));
    }
  }
  return figures;
}

function createFigure(name: string, unit: string, figureOf: (side: Side) => number | null): Figure {
  return {
    name,
    unit,
    this: figureOf('this'),
    other: figureOf('other'),
    ratio: divide(figureOf('this'), figureOf('other')),
  };
}

export interface MeasurementResult {
  readonly name: string;
  readonly title: string;
  /** `incomplete` means that the user interrupted the measurement. */
  readonly status: 'measured' | 'incomplete' | 'skipped' | 'failed';
  /** Why the measurement was skipped or has failed. */
  readonly reason?: string;
  readonly figures: readonly Figure[];
  readonly notes: readonly string[];
}

/** Shows at least three significant digits. */
const formatValue = (value: number | null): string =>
  value === null ? '-' : value.toFixed(value >= 100 ? 0 : value >= 10 ? 1 : 2);

export function formatMeasurement({
  name,
  title,
  status,
  reason,
  figures,
  notes,
}: MeasurementResult): readonly string[] {
  const rows = figures.map((figure) => [
    figure.name,
    figure.unit,
    formatValue(figure.this),
    formatValue(figure.other),
    figure.ratio?.toFixed(2) ?? '-',
    figure.samples === undefined
      ? ''
      : [...new Set([figure.samples.this.length, figure.samples.other.length])].filter(Boolean).join(', '),
  ]);
  const table =
    rows.length === 0
      ? []
      : formatTable([['figure', 'unit', 'this', 'other', 'ratio', 'samples'], ...rows], { leftColumns: 2 });
  const statusLines = status === 'measured' ? [] : [reason === undefined ? status : `${status}: ${reason}`];
  return [`${name}: ${title}`, ...[...table, ...notes, ...statusLines].map((line) => `  ${line}`.trimEnd())];
}
