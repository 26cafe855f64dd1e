/** The medians, ratios and tables of `lockstep bench against`. */
import { expect, it } from 'vitest';
import {
  formatMeasurement,
  type Sample,
  type Side,
  summariseSamples,
} from '../../../../tools/bench/against/figures.ts';

const samples = (name: string, side: Side, ...values: number[]): Sample[] =>
  values.map((value) => ({ name, unit: 'ms', side, value }));
const toEtcd = { name: 'safe / etcd', numerator: 'safe', denominator: 'etcd' };

it('a figure is the median of each checkout, and the ratio divides this checkout by the other', () => {
  expect(
    summariseSamples([...samples('help', 'other', 800, 1_000), ...samples('help', 'this', 300, 9_000, 200)]),
  ).toEqual([
    {
      name: 'help',
      unit: 'ms',
      this: 300,
      other: 900,
      ratio: 1 / 3,
      samples: { this: [300, 9_000, 200], other: [800, 1_000] },
    },
  ]);
});

it('there is no ratio if a checkout has no sample, or if the divisor is zero', () => {
  const figures = summariseSamples([
    ...samples('a', 'this', 5),
    ...samples('b', 'this', 5),
    ...samples('b', 'other', 0),
  ]);
  expect(figures).toMatchObject([
    { other: null, ratio: null },
    { other: 0, ratio: null },
  ]);
});

it('a quotient divides two medians of one checkout, and follows them once', () => {
  const measured = [
    ...[...samples('safe', 'this', 500), ...samples('safe', 'other', 900)],
    ...[...samples('etcd', 'this', 1_000), ...samples('etcd', 'other', 900)],
    ...samples('classic', 'this', 400),
  ];
  const figures = summariseSamples(measured, [toEtcd]);
  expect(figures.map(({ name }) => name)).toEqual(['safe', 'etcd', 'safe / etcd', 'classic']);
  expect(figures[2]).toEqual({ name: 'safe / etcd', unit: 'times', this: 0.5, other: 1, ratio: 0.5 });
});

it('a quotient is left out if one of its figures was not measured', () => {
  expect(summariseSamples(samples('safe', 'this', 500), [toEtcd]).map(({ name }) => name)).toEqual(['safe']);
});

it('the table shows missing figures, unequal numbers of samples, the notes and the status', () => {
  const figures = summariseSamples(
    [...samples('safe', 'this', 12.34, 12.34), ...samples('safe', 'other', 900), ...samples('etcd', 'this', 5)],
    [toEtcd],
  );
  expect(
    formatMeasurement({
      name: 'failover',
      title: 'a title',
      status: 'failed',
      reason: 'a reason',
      figures,
      notes: ['a note'],
    }),
  ).toEqual([
    'failover: a title',
    '  figure       unit   this  other  ratio  samples',
    '  safe         ms     12.3    900   0.01     2, 1',
    '  etcd         ms     5.00      -      -        1',
    '  safe / etcd  times  2.47      -      -',
    '  a note',
    '  failed: a reason',
  ]);
});
