/** The dashboards as Grafana reads them. */
import { files } from '../../../grafana/build/files.ts';
import type { Override } from '../../../grafana/build/schema.ts';

export interface DashboardJson {
  readonly uid: string;
  readonly panels: readonly PanelJson[];
  readonly templating: { readonly list: readonly { readonly name: string; readonly allValue?: string }[] };
}

export const dashboards: readonly DashboardJson[] = files.map(([, text]) => JSON.parse(text));

/** The panels of a dashboard that show data, including those in collapsed rows. */
export const panelsOf = ({ panels }: DashboardJson): readonly PanelJson[] =>
  panels
    .flatMap((panel) => (panel.type === 'row' ? (panel.panels ?? []) : [panel]))
    .filter(({ type }) => type !== 'text');

export const panels = dashboards.flatMap(panelsOf);

/** What Grafana substitutes for each variable while "All" is selected. */
export const allValues = Object.fromEntries(
  dashboards.flatMap(({ templating }) => templating.list.map(({ name, allValue }) => [name, allValue])),
);

/** The parts of a panel's JSON that decide its names and colours. */
export interface PanelJson {
  readonly title: string;
  readonly type: string;
  /** Only a row has panels. */
  readonly panels?: readonly PanelJson[];
  readonly options?: { readonly legend: { readonly showLegend?: boolean } };
  readonly targets: readonly { readonly expr: string; readonly legendFormat: string }[];
  readonly fieldConfig: {
    readonly defaults: {
      readonly noValue?: string;
      readonly mappings?: readonly { readonly options: Record<string, { text: string; color?: string }> }[];
      readonly thresholds?: { readonly steps: readonly { readonly color: string; readonly value: number | null }[] };
    };
    readonly overrides: readonly Override[];
  };
}

/** The colour that a panel's overrides give to a series. The last matching override wins. */
export function fixedColourOf({ fieldConfig }: PanelJson, name: string): string | undefined {
  const property = fieldConfig.overrides
    .filter(({ matcher }) => new RegExp(matcher.options.slice(1, -1)).test(name))
    .flatMap(({ properties }) => properties)
    .findLast(({ id }) => id === 'color');
  return property?.id === 'color' ? property.value?.fixedColor : undefined;
}

/** The first colours of Grafana's classic palette. */
const palette = ['green', 'yellow', 'blue', 'orange', 'red'];

/** The colour of the series at this position in a graph. */
export const colourOfSeries = (panel: PanelJson, name: string, index: number): string =>
  fixedColourOf(panel, name) ?? palette[index] ?? 'another colour';
