/** Panels that appear on several dashboards. Each function takes the panel's id on its dashboard. */
import { nodeStates } from '../../shared/core/node-state.ts';
import { downTargets, fromConsole, labelled, node, notRunning, orNone, verdictsOn } from './expressions.ts';
import { absent, commandsToTry, type Query, stat, timeline } from './panels.ts';
import type { Panel } from './schema.ts';

/** The console knows all nodes at one instant. While it is down, each node answers for itself. */
const leads = `(${fromConsole('lockstep_console_node_leads')} >= 0 or max by (node) (lockstep_election_is_leader))`;

export const leader = (id: number): Panel =>
  stat({
    id,
    title: 'Leader',
    description:
      'The running node that considers itself the leader. Two names, in red, mean a network partition, or a change of leader that has not reached every node.',
    // The value is the number of leaders, which decides the colour.
    queries: [
      {
        expr: orNone(`(${leads} == 1) * scalar(sum(${leads}))`),
        legend: '{{node}}',
      },
    ],
    colours: [
      [0, 'red'],
      [1, 'light-purple'],
      [2, 'red'],
    ],
    shows: 'name',
  });

const states = fromConsole('lockstep_console_node_state');
const namedStates = (['paused', 'unreachable', 'down'] as const)
  .map(
    (state) =>
      `label_replace(clamp_max(${states} == ${nodeStates.indexOf(state)}, 1), "node", "$1 ${state}", "node", "(.*)")`,
  )
  .join(' or ');
/** The console has no state for itself or for the ledger. */
const notAnswering = `${downTargets('node!=""')} + 1 unless on (node) ${states}`;

export const down = (id: number): Panel =>
  stat({
    id,
    title: 'Not running',
    description:
      'The nodes that are down, paused or unreachable now. A name without a state does not answer Prometheus.',
    queries: [
      {
        expr: orNone(`${namedStates} or (${notAnswering})`),
        legend: '{{node}}',
      },
    ],
    colours: [
      [0, 'green'],
      [1, 'red'],
    ],
    shows: 'name',
    isList: true,
  });

const age = 'lockstep_console_last_event_age_seconds';
/** The console's last event covers the other faults. */
const faults = 'lockstep_console_faults_active{kind!~"kill|wipe|pause|partition"}';
const flips = 'lockstep_clock_faults_total{kind="flip"}';

/** Each condition holds in the second of its event. `$1` is the kind of fault. */
const events = [
  { text: 'Clocks were set apart', when: `${flips} - last_over_time(${flips}[10s] offset 1s) > 0` },
  { text: '$1 began', when: `${faults} > ${faults} offset 1s` },
  { text: '$1 ended', when: `${faults} < ${faults} offset 1s` },
].map(({ text, when }) => `max by (event) (label_replace(${when}, "event", "${text}", "kind", "(.*)"))`);

const eventTimes = `max by (event) (timestamp(${age}) - (${age} >= 0) or max_over_time(timestamp(${events.join(' or ')})[10m:1s]))`;
const newestEvent = `time() - topk(1, ${eventTimes}) < 600 or on () ${labelled(`vector(${absent})`, 'event', 'none known for')}`;

/** Without the console, an older event would appear as the last one, so the panel then has no value. */
export const lastEvent = (id: number): Panel =>
  stat({
    id,
    title: 'Last event',
    description:
      'The last of these events: the cluster started, the state of a node changed, clocks were set apart, algorithms were switched, the lock restarted, or an injected fault began or ended. The console reports them, so it knows none from before its own start.',
    queries: [
      {
        expr: `(${newestEvent}) unless on () ${downTargets('role="console"')}`,
        legend: '{{event}}',
      },
    ],
    unit: 'suffix: s ago',
    decimals: 0,
    shows: 'value_and_name',
    whenAbsent: '10 minutes',
  });

export const notRunningState = { text: 'not running', color: 'red' } as const;

export const roleStates = [
  { text: 'follower', color: 'gray' },
  { text: 'leader', color: 'purple' },
  { text: 'candidate', color: 'blue' },
  notRunningState,
] as const;

const members = `role="member",${node}`;

/** The index in `roleStates` of each member's role. */
export const roles: Query = {
  expr: `${notRunning(members)} + 3 or ((${leads} == 1 or 2 * max by (node) (lockstep_election_state{state="candidate"}) or ${leads}) and on (node) up{job="lockstep",${members}})`,
  legend: '{{node}}',
};

/** `invariants` is a regular expression for their names. */
export const verdicts = (id: number, invariants: string): Panel =>
  timeline({
    id,
    title: 'Invariants',
    description:
      'A violation is expected if an assumption of the invariant was broken, for example by an injected fault. It is a bug if all assumptions held, and a bug stays red after it has ended. A gap means that there was nothing to check.',
    queries: [{ expr: verdictsOn(invariants), legend: '{{rule}}' }],
    states: [
      { text: 'holds', color: 'green' },
      { text: 'at risk', color: 'super-light-orange' },
      { text: 'expected violation', color: 'dark-orange' },
      { text: 'bug', color: 'red' },
      { text: 'inconclusive', color: 'gray' },
      { text: 'holds again', color: 'super-light-green' },
    ],
    namedIn: 'legend',
    nameWidth: 184,
  });

export const partitionCommand = (id: number): Panel =>
  commandsToTry(id, {
    'To cut the network': 'docker compose run --rm lockstep partition "kmc,mit,tapmi/sols,master"',
    'To repair it': 'docker compose run --rm lockstep heal',
  });
