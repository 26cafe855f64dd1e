/**
 * What Grafana takes, as Grafana declares it: a dashboard that departs from this does not compile.
 *
 * Its package brings builders as well, classes that write each default out. Only the types are taken: the functions beside this file say what
 * this lab's panels have in common, and nothing of the package runs.
 */
import type * as dashboards from '@grafana/grafana-foundation-sdk/dashboard';
import type * as heatmap from '@grafana/grafana-foundation-sdk/heatmap';
import type * as prometheus from '@grafana/grafana-foundation-sdk/prometheus';
import type * as stat from '@grafana/grafana-foundation-sdk/stat';
import type * as stateTimeline from '@grafana/grafana-foundation-sdk/statetimeline';
import type * as timeSeries from '@grafana/grafana-foundation-sdk/timeseries';

/** What is declared, as a file holds it: words instead of members of enums, and no functions. */
type Written<T> = unknown extends T
  ? unknown
  : T extends string
    ? `${T}`
    : T extends number
      ? `${T}` extends `${infer Value extends number}`
        ? Value
        : never
      : T extends readonly (infer Each)[]
        ? readonly Written<Each>[]
        : T extends object
          ? { readonly [K in keyof T as T[K] extends () => void ? never : K]: Written<T[K]> }
          : T;

/** The options of each kind of panel that is used, and what it adds to those of every field. */
interface Kinds {
  readonly heatmap: { readonly options: Written<heatmap.Options>; readonly custom: Written<heatmap.FieldConfig> };
  readonly stat: { readonly options: Written<stat.Options>; readonly custom: Record<never, never> };
  readonly 'state-timeline': { readonly options: Written<stateTimeline.Options>; readonly custom: Written<stateTimeline.FieldConfig> };
  readonly timeseries: { readonly options: Written<timeSeries.Options>; readonly custom: Written<timeSeries.FieldConfig> };
}

export type Kind = keyof Kinds;
export type Options<K extends Kind> = Kinds[K]['options'];
type Common = Omit<Written<dashboards.FieldConfig>, 'custom'>;
export type Defaults<K extends Kind> = Common & { readonly custom?: Kinds[K]['custom'] };

/** What is other about some series: an option by its name, and a value that it can have. */
type Properties<T, Prefix extends string> = { [K in keyof T & string]-?: { readonly id: `${Prefix}${K}`; readonly value: T[K] } }[keyof T & string];
export interface Override {
  readonly matcher: { readonly id: 'byName' | 'byRegexp'; readonly options: string };
  readonly properties: readonly (Properties<Common, ''> | Properties<Kinds['timeseries']['custom'], 'custom.'>)[];
}

export type Step = Written<dashboards.Threshold>;
export type Target = Written<prometheus.Dataquery>;
export type Variable = Written<dashboards.VariableModel>;
export type Link = Written<dashboards.DashboardLink>;
export type Panel = Omit<Written<dashboards.Panel>, 'targets'> & { readonly targets: readonly Target[] };
export type RowPanel = Omit<Written<dashboards.RowPanel>, 'panels'> & { readonly panels: readonly Panel[] };
export type Dashboard = Omit<Written<dashboards.Dashboard>, 'panels'> & { readonly panels: readonly (Panel | RowPanel)[] };
