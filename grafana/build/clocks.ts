/**
 * The home dashboard: do the clocks agree?
 *
 * No query subtracts the clocks of two nodes, because their scrapes are up to a second apart. A clock that is being
 * corrected by running 5% faster gains 50 ms in that time. Instead, a node exports its estimated offset, true offset
 * and error bound together. The console computes the spread and the present offsets for one instant.
 */
import { clockTimeline, runningAlgorithm } from './clock-timeline.ts';
import { coloursByName } from './colours.ts';
import { dashboard } from './dashboard.ts';
import { algorithmOf, exactIncrease, inSyncLimit, node } from './expressions.ts';
import { sideBySide } from './layout.ts';
import { offsetGraph } from './offset-graph.ts';
import { commandsToTry, dashed, type Query, stat, timeline, timeSeries } from './panels.ts';
import { presentOffsets } from './present-offsets.ts';
import { down, lastEvent, leader, verdicts } from './shared-panels.ts';

const offset = `lockstep_clock_offset_from_leader_seconds{${node}}`;
const trueOffset = `lockstep_clock_true_offset_from_leader_seconds{${node}}`;

const leaderId = 'lockstep_election_leader_id';
/**
 * If the highest member starts very late, another member leads before it. An
 * uncorrected clock is far from each of them. Its offset from such a leader is left out, because it would be a spike.
 */
const aheadOfLeader = `(${trueOffset} unless on (node) (lockstep_clock_state{state="unknown"} == 1 and on (node) ${leaderId} < ${leaderId} offset -15s))`;

/** With these lines, the axis is never narrower than the range of clocks in sync, so it does not magnify noise. */
const limits: readonly Query[] = [
  { expr: inSyncLimit, legend: 'upper limit' },
  { expr: `-${inSyncLimit}`, legend: 'lower limit' },
];
const limitStyle = [dashed('/ limit$/'), ...coloursByName({ limit: 'gray' })];

const trueOffsets = timeSeries({
  id: 8,
  title: 'Offset from the leader (above zero: ahead of the leader)',
  description:
    "Each node's clock minus its leader's clock, as it really is. A clock between the dashed lines is in sync. A gap means that the node was down or had no leader.",
  queries: [{ expr: aheadOfLeader, legend: '{{node}}' }, ...limits],
  unit: 's',
  axis: { axisCenteredZero: true },
  overrides: limitStyle,
});

const spread = stat({
  id: 3,
  title: 'Spread',
  description:
    'The largest difference between the clocks of two members, measured at one instant by the console. The clocks agree if it is at most 4ρT, or 10 ms if that is more. ρ is the assumed drift, and T is the period.',
  queries: [
    { expr: `lockstep_clock_spread_seconds <= on () ${inSyncLimit}`, legend: 'clocks agree' },
    { expr: `lockstep_clock_spread_seconds > on () ${inSyncLimit}`, legend: 'clocks differ' },
  ],
  unit: 's',
  overrides: coloursByName({ agree: 'green', differ: 'orange' }),
  shows: 'value_and_name',
});

const bugs = stat({
  id: 6,
  title: 'Bugs',
  description:
    'The number of invariants that were violated although all their assumptions held. A violation that a fault explains is not counted.',
  queries: [{ expr: 'sum(lockstep_rule_verdict{verdict="bug"})', legend: 'bugs' }],
  // Zero is not green, because a cluster that does not run finds no bug either.
  colours: [[1, 'red']],
});

const status = timeline({
  id: 27,
  title: 'Clock status',
  description:
    'A clock is in sync if it is within the limit of Spread from its leader. It is catching up while its node knows that it is further off, and corrects it. A gap means that the node was down.',
  queries: [
    {
      expr: 'lockstep_console_clock_state{peer=~"$node"} >= 0',
      legend: '{{peer}}',
    },
  ],
  states: [
    { text: 'not in sync', color: 'gray' },
    { text: 'in sync', color: 'green' },
    { text: 'catching up', color: 'super-light-orange' },
    { text: 'free-running', color: 'yellow' },
    { text: 'disrupted', color: 'dark-orange' },
  ],
  namedIn: 'legend',
});

const spreadOverTime = timeSeries({
  id: 9,
  title: 'Clock spread over time (logarithmic)',
  description:
    'The largest difference between the clocks of two members. Below the dashed line they agree. In one period T, two clocks with a drift of at most ρ move at most 2ρT apart.',
  queries: [
    { expr: 'lockstep_clock_spread_seconds', legend: 'spread' },
    { expr: 'lockstep_clock_drift_per_period_seconds', legend: '2ρT' },
    { expr: inSyncLimit, legend: 'upper limit' },
  ],
  unit: 's',
  axis: { scaleDistribution: { type: 'log', log: 10 } },
  overrides: [...coloursByName({ spread: 'green', '2ρT': 'blue' }), ...limitStyle],
});

const offsets = timeSeries({
  id: 11,
  title: 'Offset as each node estimates it',
  description:
    "Each node's own estimate of its clock minus the leader's clock. A positive value means that the node is ahead. A node learns of a jump of its clock only in a later round.",
  queries: [{ expr: offset, legend: '{{node}}' }, ...limits],
  unit: 's',
  axis: { axisCenteredZero: true },
  overrides: limitStyle,
});

const rounds = timeSeries({
  id: 21,
  title: 'Synchronisation rounds in 10 s',
  description: 'Berkeley rounds, Cristian readings and Marzullo surveys that ended in the last ten seconds, by result.',
  queries: [
    {
      expr: exactIncrease(`lockstep_sync_rounds_total{${node},${algorithmOf('clock')}}`, 'result'),
      legend: '{{result}}',
    },
  ],
  decimals: 0,
  overrides: coloursByName({ ok: 'green', timeout: 'orange', rejected: 'purple', refused: 'yellow' }),
});

const drift = timeSeries({
  id: 17,
  title: 'Hardware clock drift',
  description:
    'How much faster than true time each simulated hardware clock runs. Synchronisation does not change this rate; it corrects a software clock that is derived from it.',
  queries: [{ expr: `1e6 * lockstep_clock_frequency_error_ratio{${node}}`, legend: '{{node}}' }],
  unit: 'ppm',
  axis: { axisCenteredZero: true, axisWidth: 96 },
});

const scrambleCommand = commandsToTry(
  40,
  { 'To set the clocks apart': 'docker compose run --rm lockstep scramble' },
  'below',
);

export const clocks = dashboard({
  uid: 'lockstep-clocks',
  refresh: '1s',
  title: 'Clocks',
  description:
    'Clock synchronisation: the offset of each node, the algorithm, the leader, and the nodes that are down.',
  algorithms: { choice: 'clock', label: 'Clock algorithm', counter: 'lockstep_sync_rounds_total' },
  answer: {
    id: 35,
    title: 'Do the clocks agree?',
    tiles: [
      { panel: offsetGraph, x: 0, w: 17, h: 8 },
      { panel: clockTimeline, x: 0, w: 17, h: 5 },
      { panel: runningAlgorithm, x: 17, w: 7, h: 3 },
      { panel: spread, x: 17, w: 7, h: 2 },
      { panel: presentOffsets, x: 17, w: 7, h: 5 },
      { panel: scrambleCommand, x: 17, w: 7, h: 3 },
    ],
  },
  details: [
    {
      id: 42,
      title: 'Leaders, the last event and bugs',
      tiles: sideBySide(6, leader(1), down(39), lastEvent(38), bugs),
    },
    {
      id: 26,
      title: 'Status and invariants',
      tiles: sideBySide(8, status, verdicts(28, '(clock|berkeley|cristian)[.].+')),
    },
    {
      id: 10,
      title: 'Offsets and corrections',
      tiles: [...sideBySide(8, trueOffsets), ...sideBySide(8, offsets, spreadOverTime), ...sideBySide(6, rounds)],
    },
    { id: 29, title: 'Drift', tiles: sideBySide(8, drift) },
  ],
});
