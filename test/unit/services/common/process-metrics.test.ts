/** The text format and the standard metrics, compared with those of the Prometheus client. */
import fc from 'fast-check';
import { collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import { describe, expect, it, vi } from 'vitest';
import { eventLoopMetrics } from '../../../../services/common/metrics/event-loop.ts';
import { MetricFamily } from '../../../../services/common/metrics/exposition.ts';
import { startProcessMetrics } from '../../../../services/common/metrics/process.ts';

const valuesOf = (text: string) => Object.fromEntries([...text.matchAll(/^([^#\n].*) (\S+)$/gm)].map(([, series, value]) => [series, Number(value)]));

function manualTicker() {
  const listeners = [];
  return {
    onTick: (listener) => void listeners.push(listener),
    tick(...lateness: number[]) {
      for (const lateUs of lateness) for (const listener of listeners) listener(lateUs);
    },
  };
}

describe('a metric', () => {
  const series = ['kmc', 'a "b" \\ c\nd'].flatMap((peer) => ['sent', 'lost'].map((outcome) => ({ peer, outcome })));
  const finite = fc.oneof(fc.constantFrom(0, 0.5, 1, 2), fc.double({ min: 0, max: 3, noNaN: true }));
  const any = fc.oneof(finite, fc.constantFrom(-1, Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY));

  it.each([
    ['gauge', Gauge, 'set', any],
    ['histogram', Histogram, 'observe', finite],
  ] as const)('of kind %s has the same text as in the Prometheus client, after every change', async (kind, Theirs, method, value) => {
    const property = fc.asyncProperty(fc.array(fc.tuple(fc.constantFrom(...series), value)), async (samples) => {
      const options = { help: 'Two\nlines \\.', labelNames: ['peer', 'outcome'], buckets: [0.5, 2] };
      const registry = new Registry();
      const [ours, theirs] = [new MetricFamily('m', { ...options, kind }), new Theirs({ ...options, name: 'm', registers: [registry] })];
      for (const [labels, sample] of samples) {
        ours.record({ outcome: labels.outcome, peer: labels.peer }, sample);
        theirs[method](labels, sample);
        expect(ours.text()).toBe(await registry.metrics());
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 30 });
  });
});

describe('the standard metrics', () => {
  it('have the names, types and series of those of the Prometheus client, and similar values', async () => {
    const registry = new Registry();
    const noInterval = vi.spyOn(globalThis, 'setInterval').mockReturnValue({ unref: () => undefined });
    collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: 60_000 });
    noInterval.mockRestore();
    const read = startProcessMetrics(manualTicker());
    const [theirs, ours] = [await registry.metrics(), read()];
    const typesOf = (text: string) => text.match(/^# TYPE .*/gm)?.toSorted();
    expect(typesOf(ours)).toEqual(typesOf(theirs));
    // These series depend on what is active at the moment.
    const seriesOf = (text: string) => Object.keys(valuesOf(text)).filter((name) => !/\{type=|^nodejs_gc_/.test(name));
    expect(seriesOf(ours).toSorted()).toEqual(seriesOf(theirs).toSorted());
    for (const name of seriesOf(theirs).filter((one) => /^process_(?!cpu)|^nodejs_(heap_size_total|active_handles)/.test(one)))
      expect(Math.abs(valuesOf(ours)[name] - valuesOf(theirs)[name]), name).toBeLessThanOrEqual(valuesOf(theirs)[name] / 2);
  });

  it('give the lag since the last scrape, plus the sampling interval', () => {
    const ticker = manualTicker();
    const read = eventLoopMetrics(ticker);
    const lag = (...names: string[]) => {
      const values = valuesOf(read());
      return names.map((name) => values[`nodejs_eventloop_lag_${name}_seconds`]);
    };
    ticker.tick(0, 0, 400_000, 0, 0, 0, 0, 0, 100_000, 0);
    expect(lag('min', 'p50', 'p90', 'p99', 'max', 'mean', 'stddev')).toEqual([0.1, 0.1, 0.2, 0.5, 0.5, expect.closeTo(0.15), expect.closeTo(0.12)]);
    ticker.tick(2_000);
    expect(lag('min', 'max')).toEqual([0.102, 0.102]);
    expect(lag('p99')).toEqual([0]);
  });

  it('count the utilisation once a second, also while the event loop is blocked', () => {
    const ticker = manualTicker();
    const read = eventLoopMetrics(ticker);
    const counts = () => ['summary', 'histogram'].map((type) => valuesOf(read())[`nodejs_eventloop_utilization_${type}_count`]);
    ticker.tick(...Array(25).fill(0));
    expect(counts()).toEqual([2, 2]);
    ticker.tick(3_000_000);
    expect(counts()).toEqual([5, 5]);
  });
});
