/**
 * The types of Grafana's dashboard JSON, from Grafana's own declarations, so that an invalid dashboard does not
 * compile.
 *
 * The package also has builder classes, which write out every default. Only its types are imported, so none of its code
 * runs.
 */
import type * as dashboards from '@grafana/grafana-foundation-sdk/dashboard';
import type * as prometheus from '@grafana/grafana-foundation-sdk/prometheus';
import type * as stat from '@grafana/grafana-foundation-sdk/stat';
import type * as stateTimeline from '@grafana/grafana-foundation-sdk/statetimeline';
import type * as text from '@grafana/grafana-foundation-sdk/text';
import type * as timeSeries from '@grafana/grafana-foundation-sdk/timeseries';

/** The JSON form of a declared type: enum members become their values, and methods are removed. */
type Json<T> = unknown extends T
  ? unknown
  : T extends string
    ? `${T}`
    : T extends number
      ? `${T}` extends `${infer Value extends number}`
        ? Value
        : never
      : T extends readonly (infer Each)[]
        ? readonly Json<Each>[]
        : T extends object
          ? { readonly [K in keyof T as T[K] extends () => void ? never : K]: Json<T[K]> }
          : T;

/** The options and custom field settings of each panel type in use. */
interface Kinds {
  readonly stat: { readonly options: Json<stat.Options>; readonly custom: Record<never, never> };
  readonly 'state-timeline': {
    readonly options: Json<stateTimeline.Options>;
    readonly custom: Json<stateTimeline.FieldConfig>;
  };
  readonly text: { readonly options: Json<text.Options>; readonly custom: Record<never, never> };
  readonly timeseries: { readonly options: Json<timeSeries.Options>; readonly custom: Json<timeSeries.FieldConfig> };
}

export type Kind = keyof Kinds;
export type Options<K extends Kind> = Kinds[K]['options'];
type Common = Omit<Json<dashboards.FieldConfig>, 'custom'>;
export type Defaults<K extends Kind> = Common & { readonly custom?: Kinds[K]['custom'] };

/** An override property: the name of an option and a valid value for it. */
type Properties<T, Prefix extends string> = {
  [K in keyof T & string]-?: { readonly id: `${Prefix}${K}`; readonly value: T[K] };
}[keyof T & string];
export interface Override {
  readonly matcher: { readonly id: 'byRegexp'; readonly options: string };
  readonly properties: readonly (Properties<Common, ''> | Properties<Kinds['timeseries']['custom'], 'custom.'>)[];
}

export type Threshold = Json<dashboards.Threshold>;
export type Target = Json<prometheus.Dataquery>;
export type Variable = Json<dashboards.VariableModel>;
export type Link = Json<dashboards.DashboardLink>;
export type Panel = Omit<Json<dashboards.Panel>, 'targets'> & { readonly targets: readonly Target[] };
export type RowPanel = Omit<Json<dashboards.RowPanel>, 'panels'> & { readonly panels: readonly Panel[] };
export type Dashboard = Omit<Json<dashboards.Dashboard>, 'panels'> & { readonly panels: readonly (Panel | RowPanel)[] };
