/**
 * The mutual exclusion dashboard: was only one member in the critical section at a time?
 *
 * No panel shows the holder of the lock. Most critical sections fall between two scrapes, and the scrapes of two nodes
 * are not simultaneous. The console counts overlaps from the complete history.
 */
import { coloursByName } from './colours.ts';
import { dashboard } from './dashboard.ts';
import { algorithmOf, averageOverStep, countInLastMinute, exactIncrease, node } from './expressions.ts';
import { sideBySide } from './layout.ts';
import { dashed, stat, timeSeries } from './panels.ts';
import { partitionCommand, verdicts } from './shared-panels.ts';

const algorithm = algorithmOf('mutex');
const writes = (result: 'refused' | 'stale_accepted'): string => `lockstep_ledger_writes_total{result="${result}"}`;

const headline = [
  stat({
    id: 3,
    title: 'Entries in 1 min',
    description: 'Entries into the critical section in the last minute, by all members.',
    queries: [{ expr: countInLastMinute('lockstep_mutex_entries_total'), legend: 'entries' }],
  }),
  stat({
    id: 4,
    title: 'Overlaps in 1 min',
    description:
      'Critical sections that overlapped another in true time in the last minute. Each one violates mutual exclusion. That can happen while there are two leaders, and the ledger is safe unless it accepts a stale write.',
    queries: [{ expr: countInLastMinute('lockstep_mutex_overlaps_total'), legend: 'overlaps' }],
    colours: ['green', [1, 'red']],
  }),
  stat({
    id: 5,
    title: 'Writes refused in 1 min',
    description:
      'Writes that the ledger refused in the last minute, because their fencing token was out of date. Such a write does no harm.',
    queries: [{ expr: countInLastMinute(writes('refused')), legend: 'refused' }],
    colours: ['green', [1, 'blue']],
  }),
  stat({
    id: 6,
    title: 'Unsafe writes in 1 min',
    description:
      'Writes with an out-of-date fencing token that the ledger accepted in the last minute. This happens when fencing is off.',
    queries: [{ expr: countInLastMinute(writes('stale_accepted')), legend: 'stale' }],
    colours: ['green', [1, 'red']],
  }),
];

const overlaps = timeSeries({
  id: 17,
  title: 'Overlaps and stale writes in the last 10 s',
  description:
    'An overlap means that two members were in the critical section at once. The ledger, which the lock protects, then refuses the writes with the older fencing token, unless fencing is off.',
  queries: [
    { expr: exactIncrease('lockstep_mutex_overlaps_total'), legend: 'overlaps' },
    { expr: exactIncrease(writes('refused')), legend: 'stale writes refused by the ledger' },
    { expr: exactIncrease(writes('stale_accepted')), legend: 'unsafe: stale writes accepted' },
  ],
  decimals: 0,
  overrides: coloursByName({ overlaps: 'orange', ledger: 'blue', accepted: 'purple' }),
});

const entries = timeSeries({
  id: 8,
  title: 'Entries of each member in the last 10 s',
  description:
    'Entries into the critical section. Under equal load, a fair algorithm gives every member about the same number. The bands are stacked. A missing band means that the member does not get the lock, or does not ask for it.',
  queries: [{ expr: exactIncrease(`lockstep_mutex_entries_total{${node},${algorithm}}`, 'node'), legend: '{{node}}' }],
  decimals: 0,
  isStacked: true,
});

const expected = (edge: string): string =>
  `max(lockstep_mutex_messages_per_entry_expected{${algorithm},edge="${edge}"} >= 0)`;

const cost = timeSeries({
  id: 10,
  title: 'Messages per entry',
  description:
    "Delivered messages per entry into the critical section, over 30 seconds. Dashed: the minimum and the maximum by the algorithm's formula, if it has them.",
  queries: [
    {
      expr: averageOverStep(`max(algorithm:lockstep_mutex_messages_per_entry:ratio30s{${algorithm}})`),
      legend: 'measured',
    },
    { expr: expected('least'), legend: 'predicted minimum' },
    { expr: expected('most'), legend: 'predicted maximum' },
  ],
  overrides: [...coloursByName({ measured: 'green', minimum: 'blue', maximum: 'purple' }), dashed('/^predicted /')],
});

const waited = (part: 'sum' | 'count'): string => `sum(rate(lockstep_mutex_wait_seconds_${part}{${node}}[10s]))`;

const waits = timeSeries({
  id: 11,
  title: 'Waiting time',
  description: 'The time from requesting the lock to entering the critical section, as the mean over ten seconds.',
  queries: [{ expr: averageOverStep(`${waited('sum')} / (${waited('count')} > 0)`), legend: 'mean' }],
  unit: 's',
  axis: { axisSoftMin: 0 },
});

/** Leaves out `asked-again`, an alias of `recovered`. */
const incidentColours = {
  blocked: 'orange',
  recovered: 'green',
  skipped: 'yellow',
  lapsed: 'purple',
  reclaimed: 'blue',
  regenerated: 'super-light-blue',
  fenced: 'text',
  unwritten: 'gray',
};

const incidents = timeSeries({
  id: 16,
  title: 'Lock incidents in the last 10 s',
  description:
    'Waiting for a suspected node (blocked), a repeated request (recovered), a node passed over (skipped), a lease that expired in the critical section (lapsed), a revoked grant (reclaimed), a new token (regenerated), a rejected write (fenced), an abandoned write (unwritten).',
  queries: [
    { expr: exactIncrease(`lockstep_mutex_incidents_total{${node},what!="asked-again"}`, 'what'), legend: '{{what}}' },
  ],
  decimals: 0,
  overrides: coloursByName(incidentColours),
});

export const mutex = dashboard({
  uid: 'lockstep-mutex',
  title: 'Mutual exclusion',
  description: 'Distributed locks: entries, overlaps, fencing, waiting times and message counts.',
  algorithms: { choice: 'mutex', label: 'Lock algorithm', counter: 'lockstep_mutex_entries_total' },
  answer: {
    id: 19,
    title: 'Did only one member hold the lock at a time?',
    tiles: [...sideBySide(3, ...headline), ...sideBySide(8, overlaps, entries), ...sideBySide(2, partitionCommand(30))],
  },
  details: [
    { id: 20, title: 'Cost of an entry', tiles: sideBySide(8, cost, waits) },
    { id: 21, title: 'Incidents and invariants', tiles: sideBySide(9, incidents, verdicts(18, '(mutex|ledger)[.].+')) },
  ],
});
