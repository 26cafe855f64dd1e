/** The network dashboard: can the members reach each other? */

import { pluralise } from '../../shared/core/text/plural.ts';
import { coloursByName } from './colours.ts';
import { dashboard } from './dashboard.ts';
import { averageOverStep, labelled, node, notRunning, orNone } from './expressions.ts';
import { sideBySide } from './layout.ts';
import { stat, timeline, timeSeries } from './panels.ts';
import { down, lastEvent, notRunningState, partitionCommand } from './shared-panels.ts';

const faults = stat({
  id: 5,
  title: 'Link or clock faults',
  description:
    'The faults of links and clocks that were injected with `lockstep` or the web UI, and still last. A node that is killed or paused is listed under "Not running". A jump of a clock does not last, and is shown under "Last event". While the console is down, the faults are unknown.',
  // A console that has restarted no longer knows the faults inside a node, so the nodes are asked too.
  queries: [
    {
      expr: orNone(
        `sum by (kind) (lockstep_console_faults_active{kind!~"kill|wipe|pause"} > 0) or sum by (kind) (lockstep_faults_active{kind!="loss"} > 0) or ${labelled('absent(lockstep_console_faults_active)', 'kind', 'unknown')}`,
        'kind',
      ),
      legend: '{{kind}}',
    },
  ],
  colours: [[1, 'orange']],
  shows: 'name',
});

const messageRate = (matchers: string): string => `sum(cluster:lockstep_messages:rate5s{${matchers}})`;

const loss = stat({
  id: 4,
  title: 'Lost on links in 5 s',
  description:
    'The share of the messages in the last five seconds that packet loss or a cut link dropped. Heartbeats and messages to a crashed node are not counted.',
  queries: [
    { expr: `${messageRate('outcome="dropped"')} / clamp_min(${messageRate('outcome!=""')}, 0.001)`, legend: 'lost' },
  ],
  unit: 'percentunit',
  decimals: 0,
  colours: [[0.005, 'orange']],
});

/** The largest number of unreachable members that has a state of its own: the most in a cluster of ten. */
const mostUnreachable = 9;
const members = 'label_replace(up{job="lockstep",role="member"}, "peer", "$1", "node", "(.*)")';
const unreachable = `sum by (node) (1 - lockstep_peer_up{role="member",${node}} and on (peer) ${members})`;

const reach = timeline({
  id: 23,
  title: 'Which members can reach the others',
  description:
    'A member cannot reach a peer if it has no connection to it, or suspects it. After a crash, every member misses one peer. In a partition, each member misses those on the other side.',
  queries: [
    {
      expr: `${notRunning(`role="member",${node}`)} + ${mostUnreachable + 1} or clamp_max(${unreachable}, ${mostUnreachable})`,
      legend: '{{node}}',
    },
  ],
  states: [
    { text: 'reaches all', color: 'dark-green' },
    ...Array.from({ length: mostUnreachable }, (_, i) => ({
      text: `misses ${pluralise(i + 1, 'peer')}`,
      color: ['super-light-yellow', 'yellow', 'light-purple'][i] ?? 'light-blue',
    })),
    notRunningState,
  ],
  namedIn: 'bands',
});

const messages = timeSeries({
  id: 3,
  title: 'Messages per second',
  description:
    'Messages of all nodes: delivered, dropped by packet loss or a cut link, or unanswered because the receiver had crashed. Heartbeats are not counted.',
  queries: [{ expr: averageOverStep('sum by (outcome) (cluster:lockstep_messages:rate5s)'), legend: '{{outcome}}' }],
  overrides: coloursByName({ delivered: 'green', dropped: 'orange', unanswered: 'purple' }),
});

const delayed = (part: 'sum' | 'count'): string =>
  `sum by (peer) (rate(lockstep_link_delay_seconds_${part}{peer=~"$node"}[10s]))`;

const delays = timeSeries({
  id: 7,
  title: 'Delay by sender (10 s mean)',
  description:
    'The true one-way delay of the frames that each node sent to running nodes. Frames that waited more than ten seconds for a paused receiver are missing. The two directions of a link can differ, and the nodes cannot measure this difference.',
  queries: [{ expr: averageOverStep(`${delayed('sum')} / (${delayed('count')} > 0)`), legend: '{{peer}}' }],
  unit: 's',
  axis: { axisSoftMin: 0 },
});

const lag = timeSeries({
  id: 16,
  title: 'Event loop lag',
  description:
    'How late each process runs its timers (99th percentile). Above the dashed line at 10 ms the host is overloaded, and timing measurements are unreliable.',
  // The metric includes the sampling interval of 0.1 s (`services/common/metrics.ts`), so the query subtracts it.
  queries: [{ expr: 'clamp_min(nodejs_eventloop_lag_p99_seconds{job="lockstep"} - 0.1, 0)', legend: '{{node}}' }],
  unit: 's',
  axis: { axisSoftMin: 0, axisSoftMax: 0.01 },
  limit: 0.01,
});

const memory = timeSeries({
  id: 18,
  title: 'Resident memory',
  description: "The memory that each process uses. The limit of a node's container is 192 MiB.",
  queries: [{ expr: 'process_resident_memory_bytes{job="lockstep"}', legend: '{{node}}' }],
  unit: 'bytes',
});

export const network = dashboard({
  uid: 'lockstep-network',
  title: 'Network and processes',
  description: 'Reachability, message delivery, link delays, injected faults and process health.',
  answer: {
    id: 22,
    title: 'Can the members reach each other?',
    tiles: [
      { panel: down(24), x: 0, w: 5, h: 11 },
      { panel: faults, x: 5, w: 6, h: 3 },
      { panel: loss, x: 11, w: 6, h: 3 },
      { panel: lastEvent(25), x: 17, w: 7, h: 3 },
      { panel: reach, x: 5, w: 11, h: 8 },
      { panel: delays, x: 16, w: 8, h: 8 },
      ...sideBySide(2, partitionCommand(30)),
    ],
  },
  details: [
    { id: 31, title: 'Messages', tiles: sideBySide(8, messages) },
    { id: 26, title: 'Processes', tiles: sideBySide(8, lag, memory) },
  ],
});
