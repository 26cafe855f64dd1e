/**
 * Reads the dashboards from Prometheus as a viewer sees them, and compares them with the console's `/api/state`.
 *
 * A scrape falls between two states, and values change between them. So a figure agrees with the console if it lies
 * within the range of the last few seconds of states.
 */
import type { NodeView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { presentOffsetsOf } from '../../../shared/monitor/frames/present-offsets.ts';
import { shownStatusOf } from '../../../shared/runtime/sentences/sync-status.ts';
import { colourOfSeries, fixedColourOf, type PanelJson, panels } from '../grafana/dashboards.ts';
import { rangeSeconds, substituteVariables } from '../grafana/expressions.ts';
import { clockNodes } from './cluster.ts';
import type { Prometheus } from './prometheus.ts';

/** A state of the console, and its time in seconds of the host's clock. */
export interface TimedState {
  readonly at: number;
  readonly state: StateView;
}

/** The value of each series of a panel, by its name in the legend. A text replaces a value that has a mapping. */
type Figures = Readonly<Record<string, number | string>>;

export interface ShownPanel {
  readonly title: string;
  readonly type: string;
  /** The values at the end of the time range. */
  readonly figures: Figures;
  /** The colours of all that the panel draws in the time range. An empty panel has none. */
  readonly colours: readonly string[];
}

/** In seconds: how much older than the console's state a scraped value can be. */
const lag = 3;

async function readPanel(prometheus: Prometheus, panel: PanelJson, at: number): Promise<ShownPanel> {
  const { title, type, targets, fieldConfig } = panel;
  const mapped = fieldConfig.defaults.mappings?.[0]?.options ?? {};
  const series: { name: string; values: readonly (readonly [number, number])[] }[] = [];
  for (const { expr, legendFormat } of targets.filter((target) => !target.legendFormat.endsWith('of the axis')))
    for (const { metric, values } of await prometheus.range(
      substituteVariables(expr),
      type === 'stat' ? at : at - rangeSeconds,
      at,
    ))
      series.push({
        name: legendFormat.replaceAll(/\{\{(\w+)\}\}/g, (_, label: string) => metric[label] ?? ''),
        values: values.filter(([, value]) => Number.isFinite(value)),
      });
  const colourOf = (name: string, index: number, value: number): string | undefined => {
    if (type === 'timeseries') return colourOfSeries(panel, name, index);
    if (type === 'state-timeline') return mapped[value]?.color;
    const step = fieldConfig.defaults.thresholds?.steps.findLast((each) => value >= (each.value ?? -Infinity));
    return fixedColourOf(panel, name) ?? step?.color;
  };
  const colours = series.flatMap(({ name, values }, i) =>
    values.flatMap(([, value]) => colourOf(name, i, value) ?? []),
  );
  const figures = series.flatMap(({ name, values }) =>
    values.filter(([time]) => time === at).map(([, value]) => [name, mapped[value]?.text ?? value] as const),
  );
  return { title, type, figures: Object.fromEntries(figures), colours: [...new Set(colours)] };
}

/** Reads every panel, also those in collapsed sections, for a time range that ends at the whole second `at`. */
export async function readPanels(prometheus: Prometheus, at: number): Promise<readonly ShownPanel[]> {
  const shown: ShownPanel[] = [];
  for (const panel of panels) shown.push(await readPanel(prometheus, panel, at));
  return shown;
}

const scaled = (value: number | null | undefined, factor: number): number | undefined =>
  value === null || value === undefined ? undefined : value * factor;

const byNode = (nodes: readonly NodeView[], read: (node: NodeView) => number | string | undefined): Figures =>
  Object.fromEntries(nodes.flatMap((node) => (read(node) === undefined ? [] : [[node.name, read(node) ?? '']])));
const runningClocks = (state: StateView): readonly NodeView[] => clockNodes(state).filter(({ up }) => up);
const membersOf = ({ nodes }: StateView): readonly NodeView[] => nodes.filter(({ role }) => role === 'member');
const named = (names: readonly string[], value: number): Figures =>
  names.length === 0 ? { none: 0 } : Object.fromEntries(names.map((name) => [name, value]));

const rolesOf = (state: StateView): Figures =>
  byNode(membersOf(state), ({ name, up, leader }) => (!up ? 'not running' : leader === name ? 'leader' : 'follower'));

const sidesOf = ({ faults }: StateView): readonly (readonly string[])[] =>
  faults
    .filter(({ verb }) => verb === 'partition')
    .flatMap(({ args }) => args.join('/').split('/'))
    .map((side) => side.split(','));

const algorithmOf = ({ setup }: StateView): string => (setup?.clock === 'berkeley' ? 'Berkeley' : 'Cristian');
const correctsRate = ({ setup }: StateView): boolean => setup?.discipline !== 'offset';

const statusTexts = {
  unknown: 'not in sync',
  synchronized: 'in sync',
  'catching-up': 'catching up',
  'free-running': 'free-running',
  disrupted: 'disrupted',
};

const totalOf = ({ messages }: StateView, outcome: 'dropped' | 'attempted'): number =>
  Object.values(messages).reduce((sum, counts) => sum + counts[outcome], 0);

interface Expectation {
  /** For a count: the length of its period in seconds. `before` is the state at the start of the period. */
  readonly period?: number;
  readonly tolerance?: number;
  figures(state: StateView, before: StateView): Figures;
}

const clockFigure = (read: (node: NodeView) => number | undefined): Expectation => ({
  tolerance: 0.001,
  figures: (state) => byNode(runningClocks(state), read),
});
const offsetFigure = (read: (node: NodeView) => number | null): Expectation => ({
  tolerance: 0.001,
  figures: (state) => ({
    ...byNode(runningClocks(state), (node) => scaled(read(node), 1e-6)),
    'upper limit': state.clockLimits.inSyncUs / 1e6,
    'lower limit': -state.clockLimits.inSyncUs / 1e6,
  }),
});
const minuteCount = (name: string, total: (state: StateView) => number | undefined): Expectation => ({
  period: 60,
  figures: (state, before) => ({ [name]: (total(state) ?? 0) - (total(before) ?? 0) }),
});

/** What a panel must show, by its title. */
const expectations: Readonly<Record<string, Expectation>> = {
  'Offset from the leader (above zero: ahead of the leader)': offsetFigure(({ clock }) => clock.trueOffsetFromLeaderUs),
  'Offset from leader (ms)': {
    figures: (state) => byNode(clockNodes(state), ({ id }) => scaled(presentOffsetsOf(state).offsetsUs.get(id), 1e-3)),
    tolerance: 1,
  },
  'Offset as each node estimates it': offsetFigure(({ clock }) => clock.offsetFromLeaderUs),
  'Clock offset from true time (above zero: ahead)': {
    ...clockFigure(({ clock }) => scaled(clock.errorUs, 1e-3)),
    tolerance: 1,
  },
  'Hardware clock drift': { ...clockFigure(({ clock }) => scaled(clock.driftPpm, 1)), tolerance: 1 },
  'Term of each node': clockFigure(({ term }) => (term === null ? undefined : Number.parseInt(term, 10))),
  'Clock status': {
    figures: (state) => byNode(runningClocks(state), (node) => statusTexts[shownStatusOf(node, state)]),
  },
  Spread: {
    tolerance: 0.0002,
    figures: ({ spreadUs, clockLimits }) =>
      spreadUs === null
        ? {}
        : { [spreadUs <= clockLimits.inSyncUs ? 'clocks agree' : 'clocks differ']: spreadUs / 1e6 },
  },
  'Clock spread over time (logarithmic)': {
    tolerance: 0.0002,
    figures: ({ spreadUs, clockLimits }) => ({
      ...(spreadUs !== null && { spread: spreadUs / 1e6 }),
      '2ρT': clockLimits.driftUs / 1e6,
      'upper limit': clockLimits.inSyncUs / 1e6,
    }),
  },
  'Role of each member': { figures: rolesOf },
  Algorithm: {
    figures(state) {
      const rate = correctsRate(state) ? ', corrects the rate' : '';
      return { [`every ${state.clockLimits.periodUs / 1e6} s${rate}`]: algorithmOf(state) };
    },
  },
  Leader: {
    figures({ nodes }) {
      const leaders = nodes.filter(({ name, up, leader }) => up && leader === name).map(({ name }) => name);
      return named(leaders, leaders.length);
    },
  },
  'Not running': {
    figures: ({ nodes }) =>
      named(
        nodes.filter(({ up }) => !up).map(({ name, state }) => `${name} ${state}`),
        1,
      ),
  },
  Bugs: { figures: ({ verdicts }) => ({ bugs: verdicts.filter(({ verdict }) => verdict === 'bug').length }) },
  'Last election: duration': {
    tolerance: 1e-9,
    figures: ({ elections }) => ({ duration: scaled(elections.last?.durationUs, 1e-6) ?? 'none yet' }),
  },
  'Last election: delivered': { figures: ({ elections }) => ({ delivered: elections.last?.delivered ?? 'none yet' }) },
  'Predicted maximum': {
    figures: ({ elections: { last } }) => ({
      predicted:
        (last !== null && ['holds', 'at-risk'].includes(last.verdict.verdict) ? last.expected.most : null) ??
        'no prediction',
    }),
  },
  Entries: minuteCount('entries', ({ mutex }) => mutex?.entries),
  Overlaps: minuteCount('overlaps', ({ ledger }) => ledger?.overlaps),
  'Writes refused': minuteCount('refused', ({ ledger }) => ledger?.refused),
  'Unsafe writes': minuteCount('stale', ({ ledger }) => ledger?.stale),
  'Link or clock faults': {
    figures: ({ faults }) =>
      named(
        faults.map(({ verb }) => verb),
        1,
      ),
  },
  'Lost on links in 5 s': {
    period: 5,
    // The panel divides two rates, which Prometheus extrapolates.
    tolerance: 0.02,
    figures: (state, before) => ({
      lost:
        (totalOf(state, 'dropped') - totalOf(before, 'dropped')) /
        Math.max(1, totalOf(state, 'attempted') - totalOf(before, 'attempted')),
    }),
  },
  'Which members can reach the others': {
    figures: (state) =>
      byNode(membersOf(state), ({ name, up }) => {
        const side = sidesOf(state).find((each) => each.includes(name));
        const missed = membersOf(state).filter((peer) => !peer.up || side?.includes(peer.name) === false).length;
        return !up ? 'not running' : missed === 0 ? 'reaches all' : `misses ${missed} peer${missed > 1 ? 's' : ''}`;
      }),
  },
};

/** The stat panels that no expectation covers, because `/api/state` does not have their value. */
export const statsWithoutState = (shown: readonly ShownPanel[]): readonly string[] => [
  ...new Set(shown.filter(({ type, title }) => type === 'stat' && !(title in expectations)).map(({ title }) => title)),
];

function isAmong(value: unknown, candidates: readonly unknown[], tolerance: number): boolean {
  if (typeof value !== 'number') return candidates.includes(value);
  const numbers = candidates.filter((each) => typeof each === 'number');
  return value >= Math.min(...numbers) - tolerance && value <= Math.max(...numbers) + tolerance;
}

/** Lists each figure that the console's states do not confirm, and each one that a panel lacks. */
export function findDisagreements(shown: readonly ShownPanel[], history: readonly TimedState[], at: number): string[] {
  const statesNear = (time: number): readonly StateView[] =>
    history.filter((each) => each.at >= time - lag && each.at <= time + 1).map(({ state }) => state);
  const recent = statesNear(at);
  if (recent.length === 0) return ['the console has given no state'];
  return shown.flatMap(({ title, figures }) => {
    const expectation = expectationsOfRows[title]?.(Object.keys(figures)) ?? expectations[title];
    if (expectation === undefined) return [];
    const { period, tolerance = 0 } = expectation;
    const expected = recent.flatMap((state) =>
      (period === undefined ? [state] : statesNear(at - period)).map((before) => expectation.figures(state, before)),
    );
    const names = new Set([figures, ...expected].flatMap(Object.keys));
    return [...names].flatMap((name) => {
      const candidates = [...new Set(expected.map((each) => each[name]))];
      return isAmong(figures[name], candidates, tolerance)
        ? []
        : [`${title}: ${name} is ${figures[name]}, but the console has ${candidates.slice(0, 4).join(', ')}`];
    });
  });
}

const verdictsOf = (rules: readonly string[]): Expectation => ({
  figures: ({ verdicts }) =>
    Object.fromEntries(
      verdicts
        .filter(({ rule }) => rules.includes(rule))
        .map(({ rule, verdict, ongoing }) => [
          rule,
          verdict === 'expected-violation' && !ongoing ? 'holds again' : verdict.replace('-', ' '),
        ]),
    ),
});

/** A follower has a row only if it led or was down earlier. */
const timelineOf = (rows: readonly string[]): Expectation => ({
  figures: (state) => ({
    algorithm: `${algorithmOf(state)}${correctsRate(state) ? ' with rate correction' : ''}`,
    ...byNode(clockNodes(state), (node) => {
      if (!node.up) return node.state;
      if (node.leader === node.name) return 'leader';
      return rows.includes(node.name) ? 'follower' : undefined;
    }),
    network: sidesOf(state).length > 0 ? 'partition' : 'no fault',
  }),
});

/** What a panel must show, by its title, given the names of its rows. */
const expectationsOfRows: Readonly<Record<string, (rows: readonly string[]) => Expectation>> = {
  Invariants: verdictsOf,
  'Which algorithm ran, who led, and who was not running': timelineOf,
};
