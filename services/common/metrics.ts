/**
 * Holds the metrics of `shared/metrics.ts` for one program.
 *
 * Every series starts at zero, because Prometheus sees no increase in a series whose first value is 1. Label values come from fixed lists, so a
 * message from a peer cannot create a series. When the cluster switches to another algorithm, the new algorithm's series are added and the old
 * algorithm's series are removed. If the cluster switches back, the old counters continue from their previous values.
 */
import type { RunningLabels } from '../../shared/metrics/kinds.ts';
import type { Sample } from '../../shared/metrics/samples.ts';
import { type Exporter, type LabelValues, type Metric, type MetricName, metrics } from '../../shared/metrics.ts';
import { contentType, type Labels, MetricFamily, type MetricText } from './metrics/exposition.ts';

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

/** `processMetrics` gives the standard metrics, which are exported first. */
export function createMeters(exporter: Exporter, own: OwnLabels, processMetrics: MetricText = () => ''): Meters {
  const families = new Map<MetricName, MetricFamily>();
  let labelValues = own;
  for (const [name, { on, labels, ...metric }] of Object.entries(metrics) as [MetricName, Metric][]) {
    if (!on.includes(exporter)) continue;
    const family = new MetricFamily(name, { ...metric, labelNames: Object.keys(labels), isOpen: hasFreeLabels(labels) });
    family.setSeries(combinations(labels, own));
    families.set(name, family);
  }

  return {
    add: ({ metric, labels, value }) => families.get(metric)?.record(labels, value),
    set: (metric, labels, value) => families.get(metric)?.record(labels, value),
    setLabels(changed) {
      labelValues = { ...labelValues, ...changed };
      for (const [name, family] of families) {
        const { labels } = metrics[name];
        if (!hasFreeLabels(labels)) family.setSeries(combinations(labels, labelValues));
      }
    },
    async text() {
      const texts = [processMetrics()];
      for (const family of families.values()) texts.push(family.text());
      return texts.join('');
    },
    contentType,
  };
}

const hasFreeLabels = (labels: Metric['labels']): boolean => Object.values(labels).includes('own');

/** Every combination of label values. A metric without labels has one empty combination. */
function combinations(labels: Metric['labels'], own: OwnLabels): readonly Labels[] {
  const listed = (values: LabelValues): readonly string[] => (typeof values !== 'string' ? values : values === 'own' ? [] : own[values]);
  return Object.entries(labels).reduce<readonly Labels[]>(
    (all, [label, values]) => all.flatMap((partial) => listed(values).map((value) => ({ ...partial, [label]: value }))),
    [{}],
  );
}
