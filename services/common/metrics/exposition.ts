/** Writes the standard metrics of the process in Prometheus's text format. Each series and each metric retains its text until a value changes. */

export type Labels = Readonly<Record<string, string>>;

/** Returns whole lines in the text format, each with its line feed. */
export type MetricText = () => string;

export const headerOf = (name: string, kind: string, help: string): string => `# HELP ${name} ${escapeText(help)}\n# TYPE ${name} ${kind}\n`;

/** Returns a function that formats a metric without labels. */
export function singleValue(name: string, kind: 'gauge' | 'counter', help: string): (value: number) => string {
  const start = `${headerOf(name, kind, help)}${name} `;
  return (value) => `${start}${formatValue(value)}\n`;
}

interface FamilyOptions {
  readonly kind: 'gauge' | 'histogram';
  readonly help: string;
  readonly labelNames: readonly string[];
  /** The upper bounds of a histogram's buckets, in ascending order. */
  readonly buckets?: readonly number[] | undefined;
}

interface Series {
  /** The start of each line, up to the value. */
  readonly prefixes: readonly string[];
  /** The value of each line. A histogram has its cumulative buckets, then its sum and its count. */
  readonly values: number[];
  text: string | undefined;
}

/** A gauge or histogram. A series is exported from its first value on; a metric without labels has its series from the start. */
export class MetricFamily {
  readonly #name: string;
  readonly #options: FamilyOptions;
  readonly #header: string;
  readonly #bounds: readonly number[];
  readonly #series = new Map<string, Series>();
  #text: string | undefined;

  constructor(name: string, options: FamilyOptions) {
    this.#name = name;
    this.#options = options;
    this.#header = headerOf(name, options.kind, options.help);
    this.#bounds = [...(options.buckets ?? []), Number.POSITIVE_INFINITY];
    if (options.labelNames.length === 0) this.#create({});
  }

  /** Sets a gauge, or adds an observation to a histogram. */
  record(labels: Labels, value: number): void {
    const series = this.#series.get(this.#keyOf(labels)) ?? this.#create(labels);
    const { values } = series;
    if (this.#options.kind === 'histogram') {
      const buckets = this.#bounds.length;
      for (let i = 0; i < buckets; i++) if (value <= (this.#bounds[i] as number)) (values[i] as number) += 1;
      (values[buckets] as number) += value;
      (values[buckets + 1] as number) += 1;
    } else {
      if (Object.is(value, values[0])) return;
      values[0] = value;
    }
    series.text = undefined;
    this.#text = undefined;
  }

  /** The metric's lines. Each ends in a line feed. */
  text(): string {
    if (this.#text !== undefined) return this.#text;
    const parts = [this.#header];
    for (const series of this.#series.values()) {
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
    const { kind, labelNames } = this.#options;
    const pairs = labelNames.map((name) => `${name}="${escapeText(labels[name] ?? '').replaceAll('"', '\\"')}"`);
    const prefix = (suffix: string, all = pairs): string => `${this.#name}${suffix}${all.length === 0 ? '' : `{${all.join(',')}}`} `;
    const prefixes =
      kind === 'histogram'
        ? [...this.#bounds.map((bound) => prefix('_bucket', [`le="${formatValue(bound)}"`, ...pairs])), prefix('_sum'), prefix('_count')]
        : [prefix('')];
    const series: Series = { prefixes, values: prefixes.map(() => 0), text: undefined };
    this.#series.set(this.#keyOf(labels), series);
    this.#text = undefined;
    return series;
  }
}

const escapeText = (text: string): string => text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');

/** The Prometheus client writes `Nan`. Prometheus ignores the case. */
const formatValue = (value: number): string => (Number.isFinite(value) ? `${value}` : Number.isNaN(value) ? 'Nan' : value < 0 ? '-Inf' : '+Inf');
