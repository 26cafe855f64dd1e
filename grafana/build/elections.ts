/** The elections dashboard: who won the last election, and what did it cost? */
import { coloursByName, electionKindOverrides } from './colours.ts';
import { dashboard } from './dashboard.ts';
import { exactIncrease, kindOf, node } from './expressions.ts';
import { sideBySide } from './layout.ts';
import { absent, commandsToTry, stat, timeline, timeSeries } from './panels.ts';
import { leader, roleStates, roles, verdicts } from './shared-panels.ts';

/** Turns NaN into `absent`. While the console is down, there is no value at all. */
const ifKnown = (expr: string): string =>
  `max(${expr} >= 0) or ${absent} * max(up{job="lockstep",role="console"} == 1)`;

const duration = stat({
  id: 18,
  title: 'Last election: duration',
  description:
    'The time from the start of the last election until the last node accepted the leader. The time to detect a crash comes before it.',
  queries: [{ expr: ifKnown('lockstep_last_election_duration_seconds'), legend: 'duration' }],
  unit: 's',
  whenAbsent: 'none yet',
});

const cost = stat({
  id: 19,
  title: 'Last election: delivered',
  description: 'The messages that were delivered in the last election. Messages to a crashed node are not counted.',
  queries: [{ expr: ifKnown('lockstep_last_election_messages'), legend: 'delivered' }],
  whenAbsent: 'none yet',
});

const prediction = stat({
  id: 20,
  title: 'Predicted maximum',
  description:
    "The most delivered messages that the algorithm's formula allows for the last election. There is no prediction if a fault has disturbed the election, for example a partition.",
  queries: [{ expr: ifKnown('lockstep_last_election_messages_expected'), legend: 'predicted' }],
  whenAbsent: 'no prediction',
});

const leadership = timeline({
  id: 7,
  title: 'Role of each member',
  description:
    'A candidate waits for the result of an election. The roles are sampled once a second, so a short election may show no candidate.',
  queries: [roles],
  states: roleStates,
  namedIn: 'legend',
});

const messages = timeSeries({
  id: 12,
  title: 'Election messages sent in the last 10 s',
  description:
    'Each election is a step that lasts ten seconds. Its height is the number of messages, with a band for each type. Elections that are less than ten seconds apart add up, and lost messages count too. So the graph can be higher than the count of the last election.',
  queries: [
    {
      expr: exactIncrease(`lockstep_messages_total{${kindOf('election')}}`, 'kind'),
      legend: '{{kind}}',
    },
  ],
  decimals: 0,
  isStacked: true,
  overrides: electionKindOverrides,
});

const suspicions = timeSeries({
  id: 14,
  title: 'Suspected failures in the last 10 s',
  description:
    'How often a member began to suspect a peer, and how often that peer was in fact running. A partition always causes such false suspicions. So does a timeout that is too short.',
  queries: [
    { expr: exactIncrease(`lockstep_suspicions_total{${node}}`), legend: 'all suspicions' },
    { expr: exactIncrease('lockstep_false_suspicions_total'), legend: 'the peer was running' },
  ],
  decimals: 0,
  overrides: coloursByName({ suspicions: 'blue', running: 'orange' }),
});

const detections = (part: 'sum' | 'count'): string => `increase(lockstep_failure_detection_seconds_${part}[$__range])`;

const detection = stat({
  id: 15,
  title: 'Failure detection time',
  description:
    'The time from the last sign of life of a stopped node until another node suspects it, as the mean over the time range. Failover takes at least this long.',
  queries: [{ expr: ifKnown(`${detections('sum')} / ${detections('count')}`), legend: 'mean' }],
  unit: 's',
  whenAbsent: 'no failure',
});

const terms = timeSeries({
  id: 9,
  title: 'Term of each node',
  description:
    'A term number never decreases. Nodes with different terms may follow different leaders until they learn of the higher term.',
  queries: [{ expr: `lockstep_election_term{${node}}`, legend: '{{node}}' }],
  decimals: 0,
});

/** After a kill by the web UI the container still runs, so `docker compose start` would do nothing. */
const killCommand = commandsToTry(23, {
  'To start an election': 'docker compose kill master',
  'To bring master back': 'docker compose restart master',
});

export const elections = dashboard({
  uid: 'lockstep-elections',
  title: 'Elections',
  description: 'Leader election: roles, message counts, failure detection and terms.',
  algorithms: { choice: 'election', label: 'Election algorithm', counter: 'lockstep_election_started_total' },
  answer: {
    id: 17,
    title: 'Who won the last election, and what did it cost?',
    tiles: [
      { panel: leader(1), x: 0, w: 4, h: 3 },
      { panel: duration, x: 4, w: 7, h: 3 },
      { panel: cost, x: 11, w: 7, h: 3 },
      { panel: prediction, x: 18, w: 6, h: 3 },
      ...sideBySide(8, leadership, messages),
      ...sideBySide(2, killCommand),
    ],
  },
  details: [
    {
      id: 21,
      title: 'Failure detection',
      tiles: [
        { panel: suspicions, x: 0, w: 17, h: 6 },
        { panel: detection, x: 17, w: 7, h: 6 },
      ],
    },
    { id: 22, title: 'Terms and invariants', tiles: sideBySide(9, terms, verdicts(16, '(election|ring)[.].+')) },
  ],
});
