/** Panels that appear on several dashboards. Each function takes the panel's id on its dashboard. */
import { nodeStates } from '../../shared/core/node-state.ts';
import { downTargets, labelled, node, orNone, stateOf, verdictsOn } from './expressions.ts';
import { absent, commandToTry, type Query, stat, timeline } from './panels.ts';
import type { Panel } from './schema.ts';

export const leader = (id: number): Panel =>
  stat({
    id,
    title: 'Leader',
    description:
      'The node that considers itself the leader. Two names, in orange, mean a network partition, or a change of leader that has not reached every node.',
    // The value is the number of leaders, which decides the colour.
    queries: [
      {
        expr: orNone('(lockstep_election_is_leader == 1) * scalar(sum(lockstep_election_is_leader))'),
        legend: '{{node}}',
      },
    ],
    colours: ['red', [1, 'light-purple'], [2, 'orange']],
    shows: 'name',
  });

const notRunning = (['paused', 'unreachable', 'down'] as const)
  .map(
    (state) =>
      `label_replace(clamp_max(lockstep_console_node_state == ${nodeStates.indexOf(state)}, 1), "node", "$1 ${state}", "peer", "(.*)")`,
  )
  .join(' or ');
/** The console has no state for itself or for the ledger. */
const notAnswering = `${downTargets('node!=""')} + 1 unless on (node) label_replace(lockstep_console_node_state, "node", "$1", "peer", "(.*)")`;

export const down = (id: number): Panel =>
  stat({
    id,
    title: 'Not running',
    description:
      'The nodes that are down, paused or unreachable now. A name without a state does not answer Prometheus.',
    queries: [
      {
        expr: orNone(`${notRunning} or (${notAnswering})`),
        legend: '{{node}}',
      },
    ],
    colours: ['green', [1, 'red']],
    shows: 'name',
  });

const up = 'up{job="lockstep"}';
const startTime = 'process_start_time_seconds{job="lockstep"}';
const started = `min(${startTime})`;
const stalls = 'lockstep_stalls_total';
const seenByConsole = 'label_replace(lockstep_console_clock_state @ end() >= 0, "node", "$1", "peer", "(.*)")';
const steps = 'lockstep_clock_faults_total{kind=~"step|flip"}';
/** The other faults make a node go down, which is an event of its own. */
const faults = 'lockstep_console_faults_active{kind!~"kill|wipe|pause"}';

/**
 * Each condition holds in the second of its event. `$1` is the value of `label`. On a busy machine a running node misses
 * scrapes, so they alone are no event. A node went down only if it is still down, also for the console. It came back if
 * it has a new process, and it resumed if it has measured a pause. The cluster's first 30 seconds belong to its start.
 */
const events = [
  {
    text: '$1 last ran',
    label: 'node',
    when: `max_over_time(${up}[2s]) == 0 and ${up} offset 2s == 1 and ${up} @ end() == 0 unless on (node) ${seenByConsole}`,
  },
  {
    text: '$1 came back',
    label: 'node',
    when: `${startTime} unless ${startTime} == last_over_time(${startTime}[10m] offset 1s) and on () time() - ${started} > 30`,
  },
  {
    text: '$1 resumed',
    label: 'node',
    when: `${stalls} - last_over_time(${stalls}[10m] offset 1s) > 0 and on (node) max_over_time(${up}[2s] offset 1s) == 0 and on () time() - ${started} > 30`,
  },
  { text: 'clocks set apart', label: 'kind', when: `${steps} - last_over_time(${steps}[10s] offset 1s) > 0` },
  { text: '$1 began', label: 'kind', when: `${faults} > ${faults} offset 1s` },
  { text: '$1 ended', label: 'kind', when: `${faults} < ${faults} offset 1s` },
].map(({ text, label, when }) => `max by (event) (label_replace(${when}, "event", "${text}", "${label}", "(.*)"))`);

const eventTimes = `max_over_time(timestamp(${events.join(' or ')})[10m:1s]) or ${labelled(started, 'event', 'cluster started')}`;

export const lastEvent = (id: number): Panel =>
  stat({
    id,
    title: 'Last event',
    description:
      'The last of these events: the cluster started, a node last ran, came back or resumed after a pause, clocks were set apart by `step` or `scramble`, or an injected fault began or ended.',
    queries: [
      {
        expr: `time() - topk(1, ${eventTimes}) < 600 or on () ${labelled(`vector(${absent})`, 'event', 'none for')}`,
        legend: '{{event}}',
      },
    ],
    unit: 'suffix: s ago',
    decimals: 0,
    shows: 'value_and_name',
    whenAbsent: '10 minutes',
  });

export const roleStates = [
  { text: 'follower', color: 'gray' },
  { text: 'leader', color: 'purple' },
  { text: 'candidate', color: 'blue' },
  { text: 'not running', color: 'dark-orange' },
] as const;

/** The index in `roleStates` of each member's role. */
export const roles: Query = {
  expr: `max by (node) (${stateOf('lockstep_election_state', 'state', ['follower', 'leader', 'candidate'], 'node', node)} or on (node) ${downTargets(`role="member",${node}`)} + 3)`,
  legend: '{{node}}',
};

/** `invariants` is a regular expression for their names. */
export const verdicts = (id: number, invariants: string): Panel =>
  timeline({
    id,
    title: 'Invariants',
    description:
      'A violation is expected if an assumption of the invariant was broken, for example by an injected fault. It is a bug if all assumptions held, and a bug stays red after it has ended. A gap means that there was nothing to check yet.',
    queries: [{ expr: verdictsOn(invariants), legend: '{{rule}}' }],
    states: [
      { text: 'holds', color: 'green' },
      { text: 'at risk', color: 'yellow' },
      { text: 'expected violation', color: 'blue' },
      { text: 'bug', color: 'red' },
      { text: 'inconclusive', color: 'gray' },
      { text: 'holds again', color: 'super-light-green' },
    ],
    namedIn: 'legend',
    nameWidth: 184,
  });

export const partitionCommand = (id: number): Panel =>
  commandToTry(id, 'To cut the network', 'docker compose run --rm lockstep partition "kmc,mit,tapmi/sols,master"');
