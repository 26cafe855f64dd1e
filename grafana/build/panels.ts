/**
 * Builders for Grafana panels. With them, a dashboard is a short TypeScript file of titles and queries. Without them,
 * it would be thousands of lines of JSON, in which a wrong metric is hard to see.
 *
 * The builders produce Grafana's classic dashboard model, which Grafana requires for dashboards that it loads from
 * files. The output is deterministic, and a test compares it with the committed files.
 */
import { nodeOverrides } from './colours.ts';
import type { Defaults, Kind, Options, Override, Panel, Target, Threshold } from './schema.ts';

const DATASOURCE = { type: 'prometheus', uid: 'prometheus' } as const;

export interface Query {
  readonly expr: string;
  /** The series name. A series whose name starts with `{{node}}` or `{{peer}}` has the colour of that node. */
  readonly legend: string;
}

interface PanelSpec {
  /** URLs name a panel by its id. So a panel keeps its id, and the id of a removed panel is not used again. */
  readonly id: number;
  readonly title: string;
  readonly description: string;
  readonly queries: readonly Query[];
  readonly unit?: string;
}

const targets = (queries: readonly Query[], instant: boolean): readonly Target[] =>
  queries.map(({ expr, legend }, at) => ({
    refId: String.fromCharCode('A'.charCodeAt(0) + at),
    datasource: DATASOURCE,
    expr,
    legendFormat: legend,
    range: !instant,
    instant,
    format: 'time_series',
  }));

/** `defaults` apply to every series; `overrides` change them for some series. */
const panel = <K extends Kind>(
  type: K,
  spec: PanelSpec,
  defaults: Defaults<K>,
  options: Options<K>,
  overrides: readonly Override[] = [],
): Panel => ({
  id: spec.id,
  type,
  title: spec.title,
  description: spec.description,
  datasource: DATASOURCE,
  targets: targets(spec.queries, type === 'stat'),
  fieldConfig: { defaults: { ...(spec.unit === undefined ? {} : { unit: spec.unit }), ...defaults }, overrides },
  options,
});

const coloursOf = ({ queries }: PanelSpec): readonly Override[] =>
  queries.some(({ legend }) => /^\{\{(node|peer)\}\}/.test(legend)) ? nodeOverrides : [];

const legend = { displayMode: 'list', placement: 'bottom', showLegend: true, calcs: [] } as const;

/** In pixels. Graphs and timelines have the same width, so that their time axes align. */
const axisWidth = 72;

type GraphStyle = NonNullable<Defaults<'timeseries'>['custom']>;

interface TimeSeriesSpec extends PanelSpec {
  readonly overrides?: readonly Override[];
  /** A value to mark with a dashed line. */
  readonly limit?: number;
  readonly decimals?: number;
  /** Draws each series as a band on top of the one before. */
  readonly isStacked?: boolean;
  /** The default suits counts: without a soft maximum, Grafana draws a line at zero under an axis up to 100. */
  readonly axis?: Pick<
    GraphStyle,
    'axisSoftMin' | 'axisSoftMax' | 'axisCenteredZero' | 'axisWidth' | 'scaleDistribution'
  >;
}

/** Lines over time, with a gap while a node is down. */
export function timeSeries({
  overrides = [],
  limit,
  decimals,
  isStacked = false,
  axis = { axisSoftMin: 0, axisSoftMax: 1 },
  ...spec
}: TimeSeriesSpec): Panel {
  const steps: readonly Threshold[] = [
    { color: 'transparent', value: null },
    { color: 'gray', value: limit ?? 0 },
  ];
  const defaults: Defaults<'timeseries'> = {
    // The mode `palette-classic-by-name` is not used: it hashes the series name, and can give two series of one panel
    // the same colour.
    color: { mode: 'palette-classic' },
    ...(decimals === undefined ? {} : { decimals }),
    ...(limit === undefined ? {} : { thresholds: { mode: 'absolute', steps } }),
    custom: {
      drawStyle: 'line',
      ...(isStacked
        ? { lineWidth: 1, fillOpacity: 60, stacking: { mode: 'normal', group: 'A' } }
        : { lineWidth: 2, fillOpacity: 0 }),
      // With `never`, a single sample between two gaps is invisible.
      showPoints: 'auto',
      pointSize: 3,
      spanNulls: false,
      axisWidth,
      ...axis,
      thresholdsStyle: { mode: limit === undefined ? 'off' : 'dashed' },
    },
  };
  return panel('timeseries', spec, defaults, { legend, tooltip: { mode: 'multi', sort: 'desc' } }, [
    ...coloursOf(spec),
    ...overrides,
  ]);
}

/** The value that a stat panel's query returns if it has nothing to report. */
export const absent = -1;

export interface StatSpec extends PanelSpec {
  /** Each colour, with the value from which it applies. A lower or unknown value has the colour of text. */
  readonly colours?: readonly (readonly [from: number, colour: string])[];
  readonly decimals?: number;
  /** `name` shows the name of the series instead of its value. */
  readonly shows?: 'value' | 'name' | 'value_and_name';
  /** Puts the value below the name. */
  readonly isStacked?: boolean;
  /** Puts each series on a line of its own. Side by side, many names are too small to read. */
  readonly isList?: boolean;
  /** The text for the value `absent`. */
  readonly whenAbsent?: string;
  /** The text for each value, counted from 0. */
  readonly texts?: readonly string[];
  readonly overrides?: readonly Override[];
}

const statOptions: Omit<Options<'stat'>, 'textMode'> = {
  colorMode: 'value',
  graphMode: 'none',
  justifyMode: 'center',
  orientation: 'vertical',
  wideLayout: true,
  showPercentChange: false,
  percentChangeColorMode: 'standard',
  reduceOptions: { calcs: ['lastNotNull'], fields: '', values: false },
};

/** A number or a name, in large type. Red is only for what needs attention now. */
export function stat({
  colours = [],
  decimals,
  shows = 'value',
  isStacked = false,
  isList = false,
  whenAbsent,
  texts = [],
  overrides = [],
  ...spec
}: StatSpec): Panel {
  // Grafana gives the first step's colour to a panel without a value.
  const steps: readonly Threshold[] = [
    { color: 'text', value: null },
    ...colours.map(([value, color]) => ({ color, value })),
  ];
  const mapped = [...texts.entries(), ...(whenAbsent === undefined ? [] : [[absent, whenAbsent] as const])];
  const options = Object.fromEntries(mapped.map(([value, text], index) => [value, { text, index }]));
  const defaults: Defaults<'stat'> = {
    color: { mode: 'thresholds' },
    noValue: '–',
    ...(decimals === undefined ? {} : { decimals }),
    ...(mapped.length === 0 ? {} : { mappings: [{ type: 'value', options }] }),
    thresholds: { mode: 'absolute', steps },
  };
  return panel(
    'stat',
    spec,
    defaults,
    {
      ...statOptions,
      orientation: isList ? 'horizontal' : 'vertical',
      textMode: shows,
      wideLayout: !isStacked,
      ...(shows === 'value_and_name' ? { text: { titleSize: 14, valueSize: 24 } } : {}),
    },
    overrides,
  );
}

/**
 * A number under the name of each node, always in the same order. Prometheus sorts only the result of a range query. So
 * the queries are range queries, and each selector needs `@ end()`, or a series that has ended would keep its number.
 */
export function numberGrid(spec: PanelSpec): Panel {
  const defaults: Defaults<'stat'> = {
    color: { mode: 'thresholds' },
    thresholds: { mode: 'absolute', steps: [{ color: 'text', value: null }] },
    decimals: 2,
    noValue: '–',
    mappings: [{ type: 'special', options: { match: 'null+nan', result: { text: '–', color: 'text', index: 0 } } }],
  };
  // These sizes leave room for ten members and two devices.
  const options: Options<'stat'> = {
    ...statOptions,
    orientation: 'auto',
    textMode: 'value_and_name',
    text: { titleSize: 12, valueSize: 13 },
    wideLayout: false,
  };
  return {
    ...panel('stat', spec, defaults, options, nodeOverrides),
    targets: targets(spec.queries, false),
    // Grafana rounds the end of a range down to a step, and a long range has long steps.
    timeFrom: '1m',
    hideTimeOverride: true,
  };
}

interface TimelineSpec extends PanelSpec {
  /** The state of each value, counted from 0. A timeline shows the past, so only a bug is red. */
  readonly states: readonly { readonly text: string; readonly color: string }[];
  /** Where the states are named. A name in a band is cut if the state was short. */
  readonly namedIn: 'bands' | 'legend';
  /** The room for the names of the series, in pixels. */
  readonly nameWidth?: number;
}

/** A band of colour for each series. Consecutive equal values are merged, and one missed scrape leaves no gap. */
export function timeline({ states, namedIn, nameWidth = axisWidth, queries, ...spec }: TimelineSpec): Panel {
  const options = Object.fromEntries(states.map(({ text, color }, index) => [String(index), { text, color, index }]));
  return panel(
    // A status history would refuse more points than half its width in pixels.
    'state-timeline',
    { ...spec, queries: queries.map((query) => ({ ...query, expr: `last_over_time((${query.expr})[2s:1s])` })) },
    // Grafana's default colour mode for this panel is a continuous one, for which it draws no legend.
    {
      color: { mode: 'fixed', fixedColor: 'gray' },
      mappings: [{ type: 'value', options }],
      custom: { fillOpacity: 75, lineWidth: 0, axisWidth: nameWidth },
    },
    {
      mergeValues: true,
      showValue: namedIn === 'legend' ? 'never' : 'auto',
      alignValue: 'left',
      rowHeight: 0.85,
      legend: { ...legend, showLegend: namedIn === 'legend' },
      tooltip: { mode: 'single', sort: 'none' },
    },
  );
}

/**
 * Draws the matching series as dashed lines, for example to set a prediction or an estimate apart from a measurement.
 */
export const dashed = (names: string): Override => ({
  matcher: { id: 'byRegexp', options: names },
  properties: [{ id: 'custom.lineStyle', value: { fill: 'dash', dash: [6, 4] } }],
});

/** Draws nothing of the matching series, but the axis includes their values. */
export const invisible = (names: string): Override => ({
  matcher: { id: 'byRegexp', options: names },
  properties: [
    { id: 'custom.lineWidth', value: 0 },
    { id: 'custom.showPoints', value: 'never' },
    { id: 'custom.hideFrom', value: { legend: true, tooltip: true, viz: false } },
  ],
});

/**
 * Commands that the reader can select and copy, each after its purpose. In a section's title, a click on one would
 * collapse the section. In a narrow panel it stands below as bold text, because Grafana cuts inline code off, and breaks
 * a block of code in a word.
 */
export function commandsToTry(
  id: number,
  commands: Readonly<Record<string, string>>,
  place: 'beside' | 'below' = 'beside',
): Panel {
  const lines = Object.entries(commands).flatMap(([purpose, command]) =>
    place === 'beside' ? [`${purpose}: \`${command}\``] : [`${purpose}:`, `**${command}**`],
  );
  // In Markdown, two spaces at the end of a line break it.
  const options: Options<'text'> = { mode: 'markdown', content: lines.join('  \n') };
  return { id, type: 'text', title: '', targets: [], options };
}
