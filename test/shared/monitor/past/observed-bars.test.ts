import { expect, it } from 'vitest';
import { ObservedBars } from '../../../../shared/monitor/past/observed-bars.ts';

it.each([
  [1, true],
  [2, false],
])('after missed events, node 1 with a clock segment of leader %i has a bar as leader: %s', (leader, leads) => {
  const bars = new ObservedBars();
  bars.recordGap({ node: 1, incarnation: 1, trueUs: 100 });
  bars.compareWith({ id: 1, state: 'running', connected: true, segments: [{ leader, term: `3.${leader}.1` }] });
  expect(JSON.stringify(bars.save(200)).includes('term 3')).toBe(leads);
});
