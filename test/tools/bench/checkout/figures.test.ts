import { expect, it } from 'vitest';
import { addSample, formatFigures } from '../../../../tools/bench/checkout/figures.ts';

it('each figure has the median of its own samples, and keeps its place', () => {
  const samples = [
    ['help', 900],
    ['status', 1.5],
    ['help', 100],
    ['help', 200],
  ];
  const figures = samples.reduce((earlier, [name, sample]) => addSample(earlier, name, 'ms', sample), []);
  expect(figures).toEqual([
    { name: 'help', unit: 'ms', median: 200, samples: [900, 100, 200] },
    { name: 'status', unit: 'ms', median: 1.5, samples: [1.5] },
  ]);
  expect(formatFigures(figures)[1]).toMatch(/^help \(ms\) +200 +100 +900 +3$/);
});
