/**
 * Holds the series of a metric, and writes them in Prometheus's text format.
 *
 * Prometheus scrapes several hundred series once a second, and few of them change. So each series and each metric retains its text until a value changes.
 */

export type Labels = Readonly<Record<string, string>>;

/** Returns whole lines in the text format, each with its line feed. */
export type MetricText = () => string;

export const contentType = 'text/plain; version=0.0.4; charset=utf-8';

export const headerOf = (name: string, kind: string, help: string): string => `# HELP ${name} ${escapeText(help)}\n# TYPE ${name} ${kind}\n`;

/** Returns a function that formats a metric without labels. */
export function singleValue(name: string, kind: 'gauge' | 'counter', help: string): (value: number) => string {
  const start = `${headerOf(name, kind, help)}${name} `;
  return (value) => `${start}${formatValue(value)}\n`;
}

interface FamilyOptions {
  readonly kind: 'gauge' | 'counter' | 'histogram';
  readonly help: string;
  readonly labelNames: readonly string[];
  /** The upper bounds of a histogram's buckets, in ascending order. */
  readonly buckets?: readonly number[] | undefined;
  /** Whether a series is exported from its first value on. Otherwise only the series given to `setSeries` are. */
  readonly isOpen?: boolean;
}

interface Series {
  /** The start of each line, up to the value. */
  readonly prefixes: readonly string[];
  /** The value of each line. A histogram has its cumulative buckets, then its sum and its count. */
  readonly values: number[];
  text: string | undefined;
}

export class MetricFamily {
  readonly #name: string;
  readonly #options: FamilyOptions;
  readonly #header: string;
  readonly #bounds: readonly number[];
  /** All series that have a value, including counters that are not exported. */
  readonly #known = new Map<string, Series>();
  #exported = new Map<string, Series>();
  #text: string | undefined;

  constructor(name: string, options: FamilyOptions) {
    this.#name = name;
    this.#options = options;
    this.#header = headerOf(name, options.kind, options.help);
    this.#bounds = [...(options.buckets ?? []), Number.POSITIVE_INFINITY];
  }

  /** Exports exactly these series. A new series starts at zero, but a counter continues from its total. */
  setSeries(wanted: readonly Labels[]): void {
    this.#exported = new Map(wanted.map((labels) => [this.#keyOf(labels), this.#known.get(this.#keyOf(labels)) ?? this.#create(labels)]));
    if (this.#options.kind !== 'counter') for (const key of this.#known.keys()) if (!this.#exported.has(key)) this.#known.delete(key);
    this.#text = undefined;
  }

  /** Sets a gauge, increments a counter, or adds an observation to a histogram. */
  record(labels: Labels, value: number): void {
    const { kind, isOpen } = this.#options;
    const series = this.#known.get(this.#keyOf(labels)) ?? (kind === 'counter' || isOpen ? this.#create(labels) : undefined);
    if (series === undefined) return;
    const { values } = series;
    if (kind === 'histogram') {
      const buckets = this.#bounds.length;
      for (let i = 0; i < buckets; i++) if (value <= (this.#bounds[i] as number)) (values[i] as number) += 1;
      (values[buckets] as number) += value;
      (values[buckets + 1] as number) += 1;
    } else {
      const next = kind === 'gauge' ? value : (values[0] as number) + value;
      if (Object.is(next, values[0])) return;
      values[0] = next;
    }
    series.text = undefined;
    this.#text = undefined;
  }

  /** The metric's lines. Each ends in a line feed. */
  text(): string {
    if (this.#text !== undefined) return this.#text;
    const parts = [this.#header];
    for (const series of this.#exported.values()) {
      series.text ??= series.values.map((value, i) => `${series.prefixes[i]}${formatValue(value)}\n`).join('');
      parts.push(series.text);
    }
    this.#text = parts.join('');
    return this.#text;
  }

  #keyOf(labels: Labels): string {
    const names = this.#options.labelNames;
    let key = names.length === 0 ? '' : (labels[names[0] as string] as string);
    for (let i = 1; i < names.length; i++) key += `\n${labels[names[i] as string]}`;
    return key;
  }

  #create(labels: Labels): Series {
    const { kind, labelNames, isOpen } = this.#options;
    const pairs = labelNames.map((name) => `${name}="${escapeText(labels[name] ?? '').replaceAll('"', '\\"')}"`);
    const prefix = (suffix: string, all = pairs): string => `${this.#name}${suffix}${all.length === 0 ? '' : `{${all.join(',')}}`} `;
    const prefixes =
      kind === 'histogram'
        ? [...this.#bounds.map((bound) => prefix('_bucket', [`le="${formatValue(bound)}"`, ...pairs])), prefix('_sum'), prefix('_count')]
        : [prefix('')];
    const series: Series = { prefixes, values: prefixes.map(() => 0), text: undefined };
    this.#known.set(this.#keyOf(labels), series);
    if (isOpen) {
      this.#exported.set(this.#keyOf(labels), series);
      this.#text = undefined;
    }
    return series;
  }
}

const escapeText = (text: string): string => text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');

/** `Nan` is the Prometheus client's spelling. Prometheus ignores the case. */
const formatValue = (value: number): string => (Number.isFinite(value) ? `${value}` : Number.isNaN(value) ? 'Nan' : value < 0 ? '-Inf' : '+Inf');
