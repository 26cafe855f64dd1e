/** The standard metrics of the event loop: its lag, sampled on every tick, and its utilisation, sampled once a second. */
import { type Ticker, tickMs } from '../ticker.ts';
import { headerOf, MetricFamily, type MetricText, singleValue } from './exposition.ts';

export function eventLoopMetrics(ticker: Pick<Ticker, 'onTick'>): MetricText {
  const [lag, utilisation] = [lagMetrics(ticker), utilisationMetrics(ticker)];
  return () => lag() + utilisation();
}

/** The smallest of the values that is at least as large as the share `q` of them; 0 if there are none. */
const quantileOf = (sorted: Float64Array, q: number): number => sorted[Math.max(0, Math.ceil(q * sorted.length) - 1)] ?? 0;

/** The lag of ten minutes. Without scrapes, older samples are dropped. */
const maxLagSamples = 6_000;

/** Each scrape reports the samples since the previous one. As in the Prometheus client, a sample includes the sampling interval. */
function lagMetrics(ticker: Pick<Ticker, 'onTick'>): MetricText {
  const statistic = (name: string, what: string) =>
    singleValue(`nodejs_eventloop_lag_${name}_seconds`, 'gauge', `${what} of the event loop's lag plus the sampling interval.`);
  const [min, max] = [statistic('min', 'Minimum'), statistic('max', 'Maximum')];
  const [mean, deviation] = [statistic('mean', 'Mean'), statistic('stddev', 'Standard deviation')];
  const [p50, p90, p99] = [statistic('p50', 'Median'), statistic('p90', '90th percentile'), statistic('p99', '99th percentile')];
  const afterScrape = singleValue('nodejs_eventloop_lag_seconds', 'gauge', 'Time from the previous scrape to the next iteration of the event loop.');
  const samples = new Float64Array(maxLagSamples);
  let count = 0;
  let afterScrapeMs = 0;
  ticker.onTick((lateUs) => {
    samples[count++ % maxLagSamples] = (tickMs * 1_000 + lateUs) / 1e6;
  });
  return () => {
    const startMs = performance.now();
    setImmediate(() => {
      afterScrapeMs = performance.now() - startMs;
    });
    const sorted = samples.subarray(0, count).sort();
    count = 0;
    const average = sorted.reduce((sum, value) => sum + value, 0) / sorted.length;
    const variance = sorted.reduce((sum, value) => sum + (value - average) ** 2, 0) / sorted.length;
    const range = min(quantileOf(sorted, 0)) + max(quantileOf(sorted, 1)) + mean(average) + deviation(Math.sqrt(variance));
    return afterScrape(afterScrapeMs / 1_000) + range + p50(quantileOf(sorted, 0.5)) + p90(quantileOf(sorted, 0.9)) + p99(quantileOf(sorted, 0.99));
  };
}

const ticksPerSample = 1_000 / tickMs;
/** The quantiles cover the last minute. */
const maxUtilisationSamples = 60;
const quantiles = [0.01, 0.05, 0.5, 0.9, 0.95, 0.99, 0.999];

function utilisationMetrics(ticker: Pick<Ticker, 'onTick'>): MetricText {
  const help = 'Share of each second in which the event loop was busy.';
  const buckets = [0.01, 0.05, 0.1, 0.25, 0.5, 0.6, 0.7, 0.75, 0.8, 0.9, 0.95, 0.99, 1];
  const histogram = new MetricFamily('nodejs_eventloop_utilization_histogram', { kind: 'histogram', help, labelNames: [], buckets });
  const summary = 'nodejs_eventloop_utilization_summary';
  const header = headerOf(summary, 'summary', help);
  const prefixes = quantiles.map((q) => `${summary}{quantile="${q}"} `);
  const samples = new Float64Array(maxUtilisationSamples);
  let [ticks, count, sum] = [0, 0, 0];
  let last = performance.eventLoopUtilization();
  ticker.onTick((lateUs) => {
    ticks += 1 + Math.floor(lateUs / 1_000 / tickMs);
    if (ticks < ticksPerSample) return;
    const now = performance.eventLoopUtilization();
    const utilisation = performance.eventLoopUtilization(now, last).utilization || 0;
    last = now;
    // A blocked event loop misses ticks, and each second that it missed counts.
    for (; ticks >= ticksPerSample; ticks -= ticksPerSample) {
      samples[count++ % maxUtilisationSamples] = utilisation;
      sum += utilisation;
      histogram.record({}, utilisation);
    }
  });
  return () => {
    const sorted = samples.slice(0, count).sort();
    const lines = quantiles.map((q, i) => `${prefixes[i]}${quantileOf(sorted, q)}\n`).join('');
    return `${header}${lines}${summary}_sum ${sum}\n${summary}_count ${count}\n${histogram.text()}`;
  };
}
