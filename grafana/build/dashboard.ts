/** What is the same for every dashboard: five minutes that move each second, what can be chosen, annotations, links. */
import { electionNames } from '../../shared/elections/index.ts';
import { lockNames } from '../../shared/locks/index.ts';
import type { Choice } from './expressions.ts';
import { layout, type Row, type Section } from './layout.ts';
import type { Dashboard, Link, Variable } from './schema.ts';

interface Annotation {
  readonly name: string;
  readonly expr: string;
  readonly iconColor: string;
  readonly titleFormat: string;
}

interface About {
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  /** What is chosen beside the nodes, and the counter by whose label: where there is a choice. */
  readonly algorithms?: { readonly choice: Choice; readonly label: string; readonly counter: string };
  readonly rows: readonly Row[];
  readonly sections?: readonly Section[];
}

/** The console and the ledger are targets too, but have no clock to be kept in step. */
const NODES = 'label_values(up{job="lockstep",role=~"member|device"}, node)';
/** Where the console says that it is found. */
const CONSOLE = 'label_values(lockstep_console_info, url)';
/** Until it was asked. */
const LOCAL = 'http://localhost:8080';

/**
 * The regular expression that "All" stands for. Without one, Grafana uses the values that it last fetched, which omit an algorithm that was
 * just switched on. Elections and locks are listed by name because they also select message kinds, and `.+` would match every kind.
 */
const allValues = { node: '.+', clock: '.+', election: `(${electionNames.join('|')})`, mutex: `(${lockNames.join('|')})` };

/** What passes between two scrapes is marked all the same: a step of the graph may be longer. */
const here = '[$__rate_interval]';

/** Grafana marks where a value is above nought, and nothing else. */
const annotations: readonly Annotation[] = [
  // `increase` and not `changes`: a node that restarts counts from nought again.
  {
    name: 'Leader changes',
    expr: `max(increase(lockstep_election_leader_changes_seen_total${here})) > 0`,
    iconColor: 'purple',
    titleFormat: 'Leader changed',
  },
  {
    name: 'Elections',
    expr: `sum by (algorithm) (increase(lockstep_election_started_total${here})) > 0`,
    iconColor: 'blue',
    titleFormat: 'Election: {{algorithm}}',
  },
  // A clock that is made to jump is over with it at once, and is in force at no scrape.
  {
    name: 'Faults',
    expr: `sum by (kind) (max_over_time(lockstep_faults_active${here})) > 0 or sum by (kind) (increase(lockstep_clock_faults_total{kind="step"}${here})) > 0`,
    iconColor: 'orange',
    titleFormat: 'Fault: {{kind}}',
  },
  { name: 'Alerts', expr: 'ALERTS{alertstate="firing"} > 0', iconColor: 'yellow', titleFormat: '{{alertname}} {{node}}' },
  {
    name: 'Nodes down',
    expr: `min_over_time(up{job="lockstep"}${here}) == bool 0 > 0`,
    iconColor: 'red',
    titleFormat: '{{node}} is down',
  },
];

export function dashboard({ uid, title, description, algorithms, rows, sections }: About): Dashboard {
  return {
    uid,
    title,
    description,
    tags: ['lockstep'],
    schemaVersion: 42,
    editable: false,
    graphTooltip: 1,
    refresh: '1s',
    time: { from: 'now-5m', to: 'now' },
    timepicker: { refresh_intervals: ['1s', '5s', '10s', '1m'] },
    timezone: 'browser',
    links: [
      link({ type: 'dashboards', title: 'Lockstep', tags: ['lockstep'], includeVars: true }),
      // It is told the range, but is live: all that it can show is the last minute.
      link({ type: 'link', title: 'Web UI', url: '$console', targetBlank: true }),
    ],
    templating: {
      list: [
        chosen('node', 'Node', NODES),
        ...(algorithms === undefined ? [] : [chosen(algorithms.choice, algorithms.label, `label_values(${algorithms.counter}, algorithm)`)]),
        { ...variable('console', 'Web UI', CONSOLE), hide: 2, current: { text: LOCAL, value: LOCAL } },
      ],
    },
    annotations: {
      list: annotations.map((each) => ({ datasource: { type: 'prometheus', uid: 'prometheus' }, enable: true, step: '1s', ...each })),
    },
    panels: layout(rows, sections),
  };
}

/** One that leads to the same range of time. */
const link = ({ type, title, ...about }: Pick<Link, 'type' | 'title'> & Partial<Link>): Link => ({
  ...{ type, title, icon: 'external link', tooltip: '', tags: [], asDropdown: false, keepTime: true, includeVars: false, targetBlank: false },
  ...about,
});

/** Of what was there in the range that is shown, also where that is over. */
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

const chosen = (name: keyof typeof allValues, label: string, query: string): Variable => ({
  ...variable(name, label, query),
  multi: true,
  includeAll: true,
  allValue: allValues[name],
  current: { text: ['All'], value: ['$__all'] },
});
