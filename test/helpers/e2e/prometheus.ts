/** Queries a real Prometheus, and checks that a result has the shape that a panel needs. */
import { dashboards, panelsOf } from '../grafana/dashboards.ts';
import { substituteVariables } from '../grafana/expressions.ts';
import { json } from './cluster.ts';

export interface Series {
  readonly metric: Readonly<Record<string, string>>;
  /** The samples. Times are in seconds of the host's clock. */
  readonly values: readonly (readonly [at: number, value: number])[];
}

interface Answer {
  readonly data: {
    readonly result: readonly {
      readonly metric: Readonly<Record<string, string>>;
      readonly value?: readonly [number, string];
      readonly values?: readonly (readonly [number, string])[];
    }[];
  };
}

export interface Prometheus {
  /** An instant query. A range selector returns the raw samples. */
  query(expr: string): Promise<readonly Series[]>;
  /** A range query with a step of one second, as a panel sends it. */
  range(expr: string, from: number, to: number): Promise<readonly Series[]>;
  rules(): Promise<readonly Rule[]>;
}

export interface Rule {
  readonly name: string;
  readonly type: 'alerting' | 'recording';
  readonly query: string;
  readonly health: string;
  readonly lastError?: string;
}

export function prometheusAt(url: string): Prometheus {
  const ask = async (path: string, parameters: Readonly<Record<string, string>>): Promise<readonly Series[]> => {
    const { data } = await json<Answer>(`${url}/api/v1/${path}?${new URLSearchParams(parameters)}`);
    return data.result.map(({ metric, value, values }) => ({
      metric,
      values: (values ?? (value === undefined ? [] : [value])).map(
        ([at, text]) => [at, Number(text.replace('Inf', 'Infinity'))] as const,
      ),
    }));
  };
  return {
    query: (query) => ask('query', { query }),
    range: (query, from, to) => ask('query_range', { query, start: `${from}`, end: `${to}`, step: '1' }),
    async rules() {
      const { data } = await json<{ data: { groups: { rules: Rule[] }[] } }>(`${url}/api/v1/rules`);
      return data.groups.flatMap(({ rules }) => rules);
    },
  };
}

export { dashboards, substituteVariables as chosen };

export interface PanelQuery {
  readonly panel: string;
  readonly expr: string;
  readonly legend: string;
  /** The values for which a state timeline has a label. */
  readonly states: readonly string[] | undefined;
}

export const panelQueries: readonly PanelQuery[] = dashboards.flatMap((dashboard) =>
  panelsOf(dashboard).flatMap(({ title, type, targets, fieldConfig }) =>
    targets.map(({ expr, legendFormat }) => ({
      panel: `${dashboard.uid}: ${title}`,
      expr: substituteVariables(expr),
      legend: legendFormat,
      states: type === 'state-timeline' ? Object.keys(fieldConfig.defaults.mappings[0].options) : undefined,
    })),
  ),
);

/**
 * Returns what is wrong with a result, if anything: it has no data, its legend names are missing or not unique, or a
 * value has no label.
 */
export function findShapeError({ legend, states }: PanelQuery, answer: readonly Series[]): string | undefined {
  const numbers = answer.flatMap(({ values }) => values.map(([, value]) => value)).filter(Number.isFinite);
  if (numbers.length === 0) return answer.length === 0 ? 'no series' : 'no number in any series';
  const labels = [...legend.matchAll(/\{\{(\w+)\}\}/g)].map(([, label = '']) => label);
  const nameless = labels.filter((label) => answer.some(({ metric }) => !metric[label]));
  if (nameless.length > 0) return `series without ${nameless.join(', ')}`;
  const names = answer.map(({ metric }) => labels.map((label) => metric[label]).join(' '));
  if (new Set(names).size < names.length)
    return `several series are called ${names.find((name, at) => names.indexOf(name) < at)}`;
  const unlabelled = numbers.filter((value) => states !== undefined && !states.includes(`${value}`));
  return unlabelled.length === 0 ? undefined : `no label for ${unlabelled[0]}`;
}
