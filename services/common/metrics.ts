/**
 * Registers the metrics of `shared/metrics.ts` with the Prometheus client.
 *
 * Every series starts at zero, because Prometheus sees no increase in a series whose first value is 1. Label values come from fixed lists, so a
 * message from a peer cannot create a series. When the cluster switches to another algorithm, the new algorithm's series are added and the old
 * algorithm's series are removed. If the cluster switches back, the old counters continue from their previous values.
 */
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import type { RunningLabels } from '../../shared/metrics/kinds.ts';
import type { Sample } from '../../shared/metrics/samples.ts';
import { type Exporter, type LabelValues, type Metric, type MetricName, metrics } from '../../shared/metrics.ts';

type Labels = Readonly<Record<string, string>>;

/** The label values that depend on this program. The program's version is not listed here: it is passed to `Meters.set` as a label. */
export type OwnLabels = RunningLabels & Readonly<Record<'peers' | 'members' | 'rules', readonly string[]>>;

export interface Meters {
  /** Increments a counter, or adds an observation to a histogram. */
  add(sample: Sample): void;
  set(metric: MetricName, labels: Labels, value: number): void;
  /** Updates the label values after a switch of algorithms or invariants. Lists that are omitted stay unchanged. */
  setLabels(labels: Partial<OwnLabels>): void;
  /** The metrics in Prometheus's text format. */
  text(): Promise<string>;
  readonly contentType: string;
}

export function createMeters(exporter: Exporter, own: OwnLabels): Meters {
  const registry = new Registry();
  const byName = new Map<MetricName, Meter>();
  let labelValues = own;
  // By default the library wakes an idle process 100 times a second to measure event loop lag.
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: 100, eventLoopUtilizationTimeout: 1_000 });
  for (const [name, metric] of Object.entries(metrics) as [MetricName, Metric][]) {
    if (!metric.on.includes(exporter)) continue;
    const created = createMeter(name, metric, registry);
    created.setSeries(combinations(metric.labels, own));
    byName.set(name, created);
  }

  return {
    add: ({ metric, labels, value }) => byName.get(metric)?.record(labels, value),
    set: (metric, labels, value) => byName.get(metric)?.record(labels, value),
    setLabels(labels) {
      labelValues = { ...labelValues, ...labels };
      for (const [name, created] of byName) created.setSeries(combinations(metrics[name].labels, labelValues));
    },
    text: () => registry.metrics(),
    contentType: registry.contentType,
  };
}

/** One metric and the series that it exports. */
interface Meter {
  setSeries(series: readonly Labels[]): void;
  /** Records a value. Prometheus sees the value only while its series is exported. */
  record(labels: Labels, value: number): void;
}

function createMeter(name: MetricName, metric: Metric, registry: Registry): Meter {
  const options = { name, help: metric.help, labelNames: Object.keys(metric.labels), registers: [registry] };
  const hasFreeLabels = Object.values(metric.labels).includes('own');
  switch (metric.kind) {
    case 'counter': {
      const counter = new Counter(options);
      const totals = new Map<string, number>();
      return trackSeries({
        create: (labels) => counter.inc(labels, totals.get(keyOf(labels)) ?? 0),
        remove: (labels) => counter.remove(labels),
        record(labels, value, isExported) {
          totals.set(keyOf(labels), (totals.get(keyOf(labels)) ?? 0) + value);
          if (isExported) counter.inc(labels, value);
        },
      });
    }
    case 'histogram': {
      const histogram = new Histogram({ ...options, buckets: [...(metric.buckets ?? [])] });
      return trackSeries({
        create: (labels) => histogram.zero(labels),
        remove: (labels) => histogram.remove(labels),
        record: (labels, value, isExported) => isExported && histogram.observe(labels, value),
      });
    }
    case 'gauge': {
      const gauge = new Gauge(options);
      return trackSeries({
        create: (labels) => gauge.set(labels, 0),
        remove: (labels) => gauge.remove(labels),
        record: (labels, value, isExported) => (isExported || hasFreeLabels) && gauge.set(labels, value),
      });
    }
  }
}

interface SeriesOperations {
  create(labels: Labels): void;
  remove(labels: Labels): void;
  record(labels: Labels, value: number, isExported: boolean): void;
}

function trackSeries({ create, remove, record }: SeriesOperations): Meter {
  let series = new Map<string, Labels>();
  return {
    setSeries(wanted) {
      const next = new Map(wanted.map((labels) => [keyOf(labels), labels]));
      for (const [key, labels] of series) if (!next.has(key)) remove(labels);
      for (const [key, labels] of next) if (!series.has(key)) create(labels);
      series = next;
    },
    record: (labels, value) => record(labels, value, series.has(keyOf(labels))),
  };
}

/** A key for a set of labels, independent of their order. */
const keyOf = (labels: Labels): string =>
  Object.keys(labels)
    .sort()
    .map((label) => labels[label])
    .join('\n');

/** Every combination of label values. A metric without labels has one empty combination. */
function combinations(labels: Metric['labels'], own: OwnLabels): readonly Labels[] {
  const listed = (values: LabelValues): readonly string[] => (typeof values !== 'string' ? values : values === 'own' ? [] : own[values]);
  return Object.entries(labels).reduce<readonly Labels[]>(
    (all, [label, values]) => all.flatMap((partial) => listed(values).map((value) => ({ ...partial, [label]: value }))),
    [{}],
  );
}
