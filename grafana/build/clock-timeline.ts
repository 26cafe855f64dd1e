/** What runs, and what happened to it: the timeline under the graph of offsets, and the name of the algorithm. */
import { type NodeState, nodeStates } from '../../shared/core/node-state.ts';
import { clockCorrections, linkFaults } from '../../shared/runtime/metrics/metrics.ts';
import type { ClockAlgorithmName } from '../../shared/runtime/node/setup.ts';
import { fromConsole, labelled, node } from './expressions.ts';
import { stat, timeline } from './panels.ts';
import { notRunningState, roleStates } from './shared-panels.ts';

const algorithms: readonly { readonly name: ClockAlgorithmName; readonly title: string; readonly hue: string }[] = [
  { name: 'berkeley', title: 'Berkeley', hue: 'blue' },
  { name: 'cristian', title: 'Cristian', hue: 'green' },
  { name: 'program', title: 'Own program', hue: 'purple' },
];

/** Has a value only while this algorithm runs. The metric is NaN while no member runs. */
const correctionOf = (name: ClockAlgorithmName): string =>
  `lockstep_console_clock_correction{algorithm="${name}"} >= 0`;

/** For each algorithm, one state for each of `clockCorrections`. */
const algorithmStates = algorithms.flatMap(({ title, hue }) => {
  const states = {
    none: { text: `stopped (${title})`, color: 'orange' },
    time: { text: title, color: `dark-${hue}` },
    rate: { text: `${title} with rate correction`, color: `super-light-${hue}` },
  };
  return clockCorrections.map((correction) => states[correction]);
});

const networkStates = [
  { text: 'no fault', color: 'gray' },
  { text: 'link fault', color: 'super-light-yellow' },
  { text: 'partition', color: 'yellow' },
];

const absences = ['down', 'paused', 'unreachable'] as const;
const statesOfNodes = [
  ...roleStates.filter((state) => state !== notRunningState),
  ...absences.map((text) => ({ ...notRunningState, text })),
];

const firstNetworkState = statesOfNodes.length;
const firstAlgorithmState = firstNetworkState + networkStates.length;

const algorithmRow = algorithms
  .map(({ name }, i) => `max(${correctionOf(name)}) + ${firstAlgorithmState + i * clockCorrections.length}`)
  .join(' or ');

const indexOf = (state: string): number => statesOfNodes.findIndex(({ text }) => text === state);
/** Gives each series of `condition` the value of this state. */
const when = (condition: string, state: string): string => `0 * (${condition}) + ${indexOf(state)}`;

/** Only the console's states count here. On a busy laptop, every node misses some scrapes although it runs. */
const isIn = (state: NodeState): string =>
  `${fromConsole('lockstep_console_node_state')} == ${nodeStates.indexOf(state)}`;
const leadsOrIsAbsent = [
  ...absences.map((state) => when(isIn(state), state)),
  when(`${fromConsole('lockstep_console_node_leads')} == 1`, 'leader'),
].join(' or ');
const isCandidate = 'max by (node) (lockstep_election_state{state="candidate"}) == 1';
const nodes = `${leadsOrIsAbsent} or ${when(isCandidate, 'candidate')} or ${when(isIn('running'), 'follower')}`;
/** A row for each of ten members would be too thin to read. */
const hasRow = `last_over_time((${leadsOrIsAbsent})[$__range:$__interval] @ end())`;
const nodeRows = `(${nodes}) and on (node) ${hasRow} and on (node) up{job="lockstep",${node}}`;

const isActive = (faults: readonly string[]): string =>
  `clamp_max(sum(lockstep_console_faults_active{kind=~"${faults.join('|')}"}), 1)`;

export const clockTimeline = timeline({
  id: 36,
  title: 'Which algorithm ran, who led, and who was not running',
  description:
    'A node has a row if it led or did not run in this time range. A gap means that the node was starting, or that the console did not answer. A candidate waits for the result of an election. The last row shows partitions and other link faults that were injected with `lockstep` or the web UI.',
  queries: [
    { expr: algorithmRow, legend: 'algorithm' },
    { expr: nodeRows, legend: '{{node}}' },
    { expr: `${firstNetworkState} + ${isActive(linkFaults)} + ${isActive(['partition'])}`, legend: 'network' },
  ],
  states: [...statesOfNodes, ...networkStates, ...algorithmStates],
  namedIn: 'bands',
});

/** 1, with the period as a label. */
const period = 'count_values("period", lockstep_clock_period_seconds)';
const builtIn = 'lockstep_console_clock_correction{algorithm!="program"}';
const captions = { none: 'stopped', time: 'every $1 s', rate: 'every $1 s, corrects the rate' };
/** 1, with the label `caption`. Lockstep does not know how often a user's program corrects the clocks. */
const caption = [
  ...clockCorrections.map(
    (correction, value) =>
      `label_replace(${period} and on () ${builtIn} == ${value}, "caption", "${captions[correction]}", "period", "(.*)")`,
  ),
  `on () ${labelled('vector(1)', 'caption', 'the members run')}`,
].join(' or ');

const algorithmIndex = algorithms.map(({ name }, i) => `0 * max(${correctionOf(name)}) + ${i}`).join(' or ');

export const runningAlgorithm = stat({
  id: 43,
  title: 'Algorithm',
  description:
    "The members' clock algorithm. Under Berkeley, the leader averages the clocks. Under Cristian, each member follows the leader's clock. `lockstep switch` changes the algorithm, the period and the rate correction.",
  queries: [{ expr: `(${caption}) * on () group_left () (${algorithmIndex})`, legend: '{{caption}}' }],
  shows: 'value_and_name',
  isStacked: true,
  texts: algorithms.map(({ title }) => title),
});
