/**
 * Registers the metrics of `shared/runtime/metrics/metrics.ts` with the Prometheus client.
 *
 * Every series starts at zero, because Prometheus sees no increase in a series whose first value is 1. Label values
 * come from fixed lists, so a message from a peer cannot create a series. When the cluster switches to another
 * algorithm, the new algorithm's series are added and the old algorithm's series are removed. If the cluster switches
 * back, the old counters continue from their previous values.
 */
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import type { RunningLabels } from '../../shared/runtime/metrics/kinds.ts';
import {
  type Exporter,
  type LabelValues,
  type Metric,
  type MetricName,
  metrics,
} from '../../shared/runtime/metrics/metrics.ts';
import type { Sample } from '../../shared/runtime/metrics/samples.ts';

type Labels = Readonly<Record<string, string>>;

/** Returns whole lines in Prometheus's text format. */
export type MetricText = () => Promise<string>;

/** Reading the standard metrics costs more than the rest of a scrape, and Prometheus scrapes every second. */
const processMetricsAgeMs = 5_000;

/**
 * Starts to collect the standard `process_*` and `nodejs_*` metrics. The event loop is sampled a tenth as often as by
 * default, to save CPU time.
 */
export function startProcessMetrics(): MetricText {
  const register = new Registry();
  collectDefaultMetrics({ register, eventLoopMonitoringPrecision: 100, eventLoopUtilizationTimeout: 1_000 });
  let last: { readonly atMs: number; readonly text: Promise<string> } | undefined;
  return () => {
    const atMs = performance.now();
    if (last === undefined || atMs - last.atMs >= processMetricsAgeMs) last = { atMs, text: register.metrics() };
    return last.text;
  };
}

/**
 * The label values that depend on this program. The program's version is not listed here: it is passed to `Meters.set`
 * as a label.
 */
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

/** `processMetrics` gives the text of the standard metrics, which are exported first. */
export function createMeters(exporter: Exporter, own: OwnLabels, processMetrics?: MetricText): Meters {
  const registry = new Registry();
  const byName = new Map<MetricName, Meter>();
  let labelValues = own;
  for (const [name, metric] of Object.entries(metrics) as [MetricName, Metric][]) {
    if (!metric.on.includes(exporter)) continue;
    const created = new Meter(name, metric, registry);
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
    async text() {
      const [standard = '', ...texts] = await Promise.all([
        processMetrics?.(),
        ...Array.from(byName.values(), (meter) => meter.text()),
      ]);
      return `${standard}${texts.join('\n\n')}\n`;
    },
    contentType: registry.contentType,
  };
}

/**
 * One metric and the series that it exports. Few metrics change between two scrapes, so each retains its text until it
 * does. With the console's decoding in batches, that saves about a tenth of an idle cluster's CPU time.
 */
class Meter {
  readonly #name: MetricName;
  readonly #registry: Registry;
  readonly #metric: Counter<string> | Gauge<string> | Histogram<string>;
  readonly #labelNames: readonly string[];
  readonly #hasFreeLabels: boolean;
  #exported = new Map<string, Labels>();
  /** The total of each counter, also while it is not exported, or the value of each exported gauge. */
  readonly #values = new Map<string, number>();
  #text: string | Promise<string> | undefined;

  constructor(name: MetricName, { kind, help, labels, buckets = [] }: Metric, registry: Registry) {
    const options = { name, help, labelNames: Object.keys(labels), registers: [registry] };
    this.#name = name;
    this.#registry = registry;
    if (kind === 'histogram') this.#metric = new Histogram({ ...options, buckets: [...buckets] });
    else if (kind === 'gauge') this.#metric = new Gauge(options);
    else this.#metric = new Counter(options);
    this.#labelNames = options.labelNames;
    this.#hasFreeLabels = Object.values(labels).includes('own');
  }

  setSeries(wanted: readonly Labels[]): void {
    const metric = this.#metric;
    const next = new Map(wanted.map((labels) => [this.#keyOf(labels), labels]));
    for (const [key, labels] of this.#exported) if (!next.has(key)) metric.remove(labels);
    for (const [key, labels] of next) {
      if (this.#exported.has(key)) continue;
      if (metric instanceof Histogram) metric.zero(labels);
      else if (metric instanceof Counter) metric.inc(labels, this.#values.get(key) ?? 0);
      else this.#setGauge(metric, key, labels, 0);
    }
    this.#exported = next;
    this.#text = undefined;
  }

  /** Records a value. Prometheus sees the value only while its series is exported. */
  record(labels: Labels, value: number): void {
    const metric = this.#metric;
    const key = this.#keyOf(labels);
    const isExported = this.#hasFreeLabels || this.#exported.has(key);
    if (metric instanceof Gauge) {
      if (!isExported || Object.is(this.#values.get(key), value)) return;
      // A gauge with free labels has one series.
      if (this.#hasFreeLabels) {
        metric.reset();
        this.#values.clear();
      }
      this.#setGauge(metric, key, labels, value);
    } else if (metric instanceof Counter) {
      if (value === 0) return;
      this.#values.set(key, (this.#values.get(key) ?? 0) + value);
      if (isExported) metric.inc(labels, value);
    } else if (isExported) metric.observe(labels, value);
    this.#text = undefined;
  }

  text(): string | Promise<string> {
    if (this.#text !== undefined) return this.#text;
    const pending = this.#registry.getSingleMetricAsString(this.#name).then((text) => {
      // The metric may have changed while it was formatted.
      if (this.#text === pending) this.#text = text;
      return text;
    });
    this.#text = pending;
    return pending;
  }

  #setGauge(gauge: Gauge<string>, key: string, labels: Labels, value: number): void {
    gauge.set(labels, value);
    this.#values.set(key, value);
  }

  /** A key for a set of labels, independent of their order. */
  #keyOf(labels: Labels): string {
    const names = this.#labelNames;
    return names.length < 2 ? (labels[names[0] ?? ''] ?? '') : names.map((name) => labels[name]).join('\n');
  }
}

/** Every combination of label values. A metric without labels has one empty combination. */
function combinations(labels: Metric['labels'], own: OwnLabels): readonly Labels[] {
  const listed = (values: LabelValues): readonly string[] =>
    typeof values !== 'string' ? values : values === 'own' ? [] : own[values];
  return Object.entries(labels).reduce<readonly Labels[]>(
    (all, [label, values]) => all.flatMap((partial) => listed(values).map((value) => ({ ...partial, [label]: value }))),
    [{}],
  );
}
