import { expect, it, vi } from 'vitest';
import { createHandshakeReporter, reportStall } from '../../../../services/node/log/warnings.ts';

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

it('warns of another version once, and counts every refusal', () => {
  const [warn, add] = [vi.fn(), vi.fn()];
  const report = createHandshakeReporter({ log: { warn }, metrics: { meters: { add } } });
  for (const peer of ['kmc', 'mit', 'kmc']) report(peer, 'version', 'detail');
  report('kmc', 'bad_proof', 'detail');
  expect(warn.mock.calls.map(([{ reason }]) => reason)).toEqual(['version', 'bad_proof']);
  expect(add).toHaveBeenCalledTimes(4);
});
