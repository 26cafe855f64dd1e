/** The settings that all dashboards share: time range, refresh interval, variables and links. */
import { electionNames } from '../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../shared/algorithms/locks/index.ts';
import type { AlgorithmVariable } from './expressions.ts';
import { layout, type Section } from './layout.ts';
import type { Dashboard, Link, Variable } from './schema.ts';

interface DashboardSpec {
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  /** The algorithm variable, if the dashboard has one. Its values come from the `algorithm` label of `counter`. */
  readonly algorithms?: { readonly choice: AlgorithmVariable; readonly label: string; readonly counter: string };
  /**
   * The default is five seconds. Grafana cancels a refresh that has not finished when the next one is due, so a large
   * dashboard may never be drawn at a short interval.
   */
  readonly refresh?: '1s' | '5s';
  /** The first screen. Its title is the question that the dashboard answers. */
  readonly answer: Section;
  readonly details: readonly Section[];
}

/** The console and the ledger are scrape targets too, but their clocks are not synchronised. */
const NODES = 'label_values(up{job="lockstep",role=~"member|device"}, node)';
/** The URL of the web UI, as the console reports it. */
const CONSOLE = 'label_values(lockstep_console_info, url)';
/** The URL of the web UI until Grafana has run the query `CONSOLE`. */
const LOCAL = 'http://127.0.0.1:8080';

/**
 * The regular expression that "All" stands for in each selector. Without such an expression, Grafana uses the values
 * that it last fetched, and these omit an algorithm that has just started. Elections and locks are listed by name,
 * because their selectors also filter message kinds, and `.+` would match every kind.
 */
const allValues = {
  node: '.+',
  clock: '.+',
  election: `(${electionNames.join('|')}|program)`,
  mutex: `(${lockNames.join('|')}|program)`,
};

export function dashboard({
  uid,
  title,
  description,
  algorithms,
  refresh = '5s',
  answer,
  details,
}: DashboardSpec): Dashboard {
  return {
    uid,
    title,
    description,
    tags: ['lockstep'],
    schemaVersion: 42,
    editable: false,
    graphTooltip: 1,
    refresh,
    // The clocks converge within seconds. In a longer range that is too narrow to see.
    time: { from: 'now-2m', to: 'now' },
    timepicker: { refresh_intervals: ['1s', '5s', '10s', '1m'] },
    timezone: 'browser',
    links: [
      link({ type: 'dashboards', title: 'Dashboards', tags: ['lockstep'], includeVars: true, asDropdown: true }),
      // The link passes the time range, but the web UI is live and shows only the last minute.
      link({ type: 'link', title: 'Web UI', url: '$console', targetBlank: true }),
    ],
    templating: {
      list: [
        selector('node', 'Node', NODES),
        // A cluster runs one algorithm at a time, so this variable has no control. A URL can still set it.
        ...(algorithms === undefined
          ? []
          : [
              {
                ...selector(algorithms.choice, algorithms.label, `label_values(${algorithms.counter}, algorithm)`),
                hide: 2 as const,
              },
            ]),
        { ...variable('console', 'Web UI', CONSOLE), hide: 2, current: { text: LOCAL, value: LOCAL } },
      ],
    },
    annotations: { list: [] },
    panels: layout(answer, details),
  };
}

/** A link that keeps the current time range. */
const link = ({ type, title, ...options }: Pick<Link, 'type' | 'title'> & Partial<Link>): Link => ({
  ...{
    type,
    title,
    icon: 'external link',
    tooltip: '',
    tags: [],
    asDropdown: false,
    keepTime: true,
    includeVars: false,
    targetBlank: false,
  },
  ...options,
});

/** A variable whose values come from the whole displayed time range, including series that have ended. */
const variable = (name: string, label: string, query: string): Variable => ({
  type: 'query',
  name,
  label,
  datasource: { type: 'prometheus', uid: 'prometheus' },
  definition: query,
  query: { qryType: 1, query, refId: 'PrometheusVariableQueryEditor-VariableQuery' },
  refresh: 2,
  sort: 0,
});

const selector = (name: keyof typeof allValues, label: string, query: string): Variable => ({
  ...variable(name, label, query),
  // Only when the page loads. Otherwise every refresh would fetch the values, and the graphs would wait for that.
  refresh: 1,
  multi: true,
  includeAll: true,
  allValue: allValues[name],
  current: { text: ['All'], value: ['$__all'] },
});
