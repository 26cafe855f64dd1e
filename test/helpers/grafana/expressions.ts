/** Checks PromQL expressions against the metric registry and the recording rules. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { type Metric, metrics } from '../../../shared/runtime/metrics/metrics.ts';
import { allValues } from './dashboards.ts';

interface Rule {
  readonly record?: string;
  readonly alert?: string;
  readonly expr: string;
}

const rulesOf = (file: string): readonly Rule[] => {
  const text = readFileSync(new URL(`../../../grafana/prometheus/${file}`, import.meta.url), 'utf8');
  return (parse(text) as { groups: { rules: Rule[] }[] }).groups.flatMap(({ rules }) => rules);
};

export const recording = rulesOf('recording.yml').map(({ record = '', expr }) => ({ record, expr }));
export const alerts = rulesOf('alerts.yml').map(({ alert = '', expr }) => ({ alert, expr }));

/** The labels that Prometheus adds to every series of a target. */
const TARGET = ['job', 'instance', 'node', 'role'];

/** The labels of a recorded series depend on its expression, so they are not checked. */
const recorded = new Set(recording.map(({ record }) => record));

function find(name: string): [base: string, metric: Metric | undefined] {
  const known: Readonly<Record<string, Metric>> = metrics;
  const base = name.replace(/_(bucket|sum|count)$/, '');
  return known[base]?.kind === 'histogram' ? [base, known[base]] : [name, known[name]];
}

const selectorsIn = (expr: string) =>
  [...expr.matchAll(/(?<![\w:])([\w:]*lockstep_[\w:]+)(?:\{([^}]*)\})?(\[)?/g)].map(
    ([, name = '', matchers = '', ranged]) => ({
      name,
      matchers,
      ranged,
    }),
  );

/** Every metric that an expression reads, directly or through a recording rule. */
export const metricsIn = (expr: string): readonly string[] =>
  selectorsIn(expr).flatMap(({ name }) => {
    const rule = recording.find(({ record }) => record === name);
    // A rule may read its own last value.
    return rule === undefined ? [find(name)[0]] : metricsIn(rule.expr.replaceAll(name, ''));
  });

/** The length of the dashboards' time range. */
export const rangeSeconds = 120;

/**
 * Substitutes variables as Grafana does while "All" is selected. `step` is in seconds, and is 1 for the dashboards' own
 * time range.
 */
export const substituteVariables = (expr: string, step = 1): string =>
  expr
    .replaceAll('$__range', `${rangeSeconds}s`)
    .replaceAll('$__interval', `${step}s`)
    .replaceAll(/\$([a-z]+)/g, (_, name) => allValues[name]);

/** A counter may also be read as the difference from its own earlier value. */
const isDifference = (expr: string, selector: string): boolean =>
  expr.includes(`${selector} - last_over_time(${selector}[`);

/**
 * The errors in an expression: an unknown metric, label or label value, or a metric that is read in the wrong way for
 * its type.
 */
export function findErrors(expr: string): string[] {
  return selectorsIn(expr).flatMap(({ name, matchers, ranged }) => {
    if (recorded.has(name)) return [];
    const [base, metric] = find(name);
    if (metric === undefined) return [`${name} is not in the registry`];
    const labels: Metric['labels'] = metric.labels;
    const errors = metric.kind === 'histogram' && base === name ? [`${name} is a histogram: ask for its buckets`] : [];
    const selector = matchers === '' ? name : `${name}{${matchers}}`;
    if (metric.kind !== 'gauge' && ranged === undefined && !isDifference(expr, selector))
      errors.push(`${name} counts up: ask for its increase`);
    for (const [, label = '', operator = '', value = ''] of matchers.matchAll(/(\w+)\s*(=~|!~|!=|=)\s*"([^"]*)"/g)) {
      const values = labels[label];
      if (values === undefined && !TARGET.includes(label)) errors.push(`${name} has no label ${label}`);
      const named = operator.endsWith('~') ? value.split('|') : [value];
      if (Array.isArray(values))
        errors.push(
          ...named.filter((each) => !values.includes(each)).map((each) => `${name} has no ${label} "${each}"`),
        );
    }
    return errors;
  });
}
