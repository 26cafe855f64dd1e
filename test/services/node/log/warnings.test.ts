import { expect, it, vi } from 'vitest';
import { reportStall } from '../../../../services/node/log/warnings.ts';

it.each([
  [2e6, false, 1],
  [2e6, true, 0],
  [3e5, false, 0],
])('warns of a stall only if peers notice it and no slow disk explains it: %i µs, %s', (forUs, isExplained, count) => {
  const log = { warn: vi.fn(), debug: vi.fn() };
  const metrics = { meters: new Set() };
  const context = {
    config: { node: {}, logFormat: 'text' },
    log,
    metrics,
    runtime: () => ({ state: { role: 'device' } }),
  };
  reportStall(context, forUs, isExplained);
  expect([log.warn.mock.calls.length, metrics.meters.size]).toEqual([count, 1]);
});
