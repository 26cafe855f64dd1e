import { expect, it } from 'vitest';
import { Outline } from '../../../../shared/monitor/journal/outline.ts';

it('drops only its oldest entries when it is full, and keeps the last one of each node and kind', () => {
  const outline = new Outline();
  const start = { kind: 'node.started', node: 1, incarnation: 1, seq: 0 };
  const faults = Array.from({ length: 3_000 }, (_, i) => ({ ...start, kind: 'clock.fault', seq: i + 1 }));
  for (const event of [start, ...faults]) outline.observe(event);
  const [first, ...rest] = outline.entries;
  expect(first).toEqual(start);
  expect(rest.length).toBeGreaterThan(1_000);
  expect(rest.length).toBeLessThan(faults.length);
  expect(rest).toEqual(faults.slice(-rest.length));
});
