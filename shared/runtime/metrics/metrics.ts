/**
 * The registry of all metrics. `shared/runtime/metrics/samples.ts` derives their samples from events.
 *
 * The registry is plain data: programs register their metrics from it, and tests check dashboards and alerts against
 * it. Label values come from closed lists or from the membership, never from the wire, so every series exists from the
 * start, at zero, and the number of series is known.
 *
 * Signs: an *offset* or an *error* is positive if the clock is ahead, and a *correction* if it moves the clock forward.
 */

import type { Status } from '../../algorithms/clocks/sync-state.ts';

/** The kinds of program that export metrics. */
export type Exporter = 'member' | 'device' | 'ledger' | 'console';

/**
 * A closed list of values, or the name of a list that the exporting program supplies: its peers, the members among
 * them, the message kinds that it sends, the invariants that it checks, or the algorithm that it runs. `own` is a value
 * that the program sets itself, such as its version.
 */
export type LabelValues =
  readonly string[] | 'peers' | 'members' | 'kinds' | 'rules' | 'clock' | 'election' | 'mutex' | 'own';

export interface Metric {
  readonly kind: 'gauge' | 'counter' | 'histogram';
  readonly help: string;
  readonly labels: Readonly<Record<string, LabelValues>>;
  readonly on: readonly Exporter[];
  /**
   * The bucket bounds of a histogram, in seconds. Keep them few: each bucket is a series, multiplied by the number of
   * peers if there is a peer label.
   */
  readonly buckets?: readonly number[];
}

const clockNodes: readonly Exporter[] = ['member', 'device'];
const allNodes: readonly Exporter[] = ['member', 'device', 'ledger'];
const allPrograms: readonly Exporter[] = ['member', 'device', 'ledger', 'console'];
const members: readonly Exporter[] = ['member'];
const consoleOnly: readonly Exporter[] = ['console'];
const ledgerOnly: readonly Exporter[] = ['ledger'];

/** The label value of each clock status. These use underscores in place of hyphens. */
export const clockStates: Readonly<Record<Status, string>> = {
  unknown: 'unknown',
  synchronized: 'synchronized',
  'free-running': 'free_running',
  disrupted: 'disrupted',
};

/** The statuses that the console shows for a clock (`shared/runtime/sentences/sync-status.ts`). The metric's value is the index. */
export const shownClockStates = ['unknown', 'synchronized', 'catching-up', 'free-running', 'disrupted'] as const;

/** What the synchronisation corrects: nothing while it is stopped, the time, or also the rate. The metric's value is the index. */
export const clockCorrections = ['none', 'time', 'rate'] as const;

/** The roles of a node in elections. */
export const electionRoles = ['follower', 'candidate', 'leader'] as const;
export type ElectionRole = (typeof electionRoles)[number];

/** The states of a node with respect to the critical section. */
export const mutexStates = ['idle', 'wanted', 'held'] as const;

/**
 * The faults that a node injects into itself, by command or by configuration. A node cannot report its own pause or
 * crash.
 */
const faults = ['drift', 'freeze', 'strobe', 'wander', 'sine', 'lie', 'loss'] as const;
export type ActiveFaultLabel = (typeof faults)[number];

/** The commands that inject a lasting fault into links. */
export const linkFaults = ['partition', 'delay', 'lose', 'burst', 'duplicate', 'reorder', 'corrupt', 'hold'] as const;
/** The commands that inject a lasting fault into links, a process or a clock. */
export const lastingFaults = [
  ...linkFaults,
  ...(['kill', 'wipe', 'pause', 'slow', 'drift', 'freeze', 'strobe', 'wander', 'sine', 'lie'] as const),
] as const;

/**
 * The faults of a raw clock, counted when they are injected. A step takes no time, so Prometheus would never see it as
 * an active fault.
 */
const clockFaults = ['step', 'flip', 'drift', 'freeze', 'strobe', 'wander', 'sine'] as const;

/**
 * The values that a lock's formula gives for the messages per entry: minimum, maximum, and the means under light and
 * saturated load.
 */
const costStatistics = ['least', 'most', 'light', 'saturated'] as const;
export type CostEdge = (typeof costStatistics)[number];

/** Unusual events around a critical section. */
const incidents = [
  'blocked',
  'recovered',
  'skipped',
  'lapsed',
  'reclaimed',
  'regenerated',
  'fenced',
  'unwritten',
] as const;

const verdicts = ['holds', 'at-risk', 'expected-violation', 'bug', 'inconclusive'] as const;

const metricOf =
  (kind: Metric['kind']) =>
  (on: readonly Exporter[], help: string, labels: Metric['labels'] = {}): Metric => ({ kind, help, labels, on });
const gauge = metricOf('gauge');
const counter = metricOf('counter');
const histogram = (on: Metric['on'], buckets: readonly number[], help: string, labels?: Metric['labels']): Metric => ({
  ...metricOf('histogram')(on, help, labels),
  buckets,
});
const exponentialBuckets = (first: number, count: number): readonly number[] =>
  Array.from({ length: count }, (_, i) => first * 2 ** i);

export const metrics = {
  lockstep_build_info: gauge(allPrograms, 'Versions of Lockstep, its wire protocol and Node; always 1.', {
    version: 'own',
    wire: 'own',
    node_version: 'own',
  }),

  lockstep_clock_error_seconds: gauge(clockNodes, 'Disciplined clock minus true time.'),
  lockstep_clock_offset_from_leader_seconds: gauge(
    clockNodes,
    "This clock minus the leader's clock, unfinished slews included, as this node estimates it. NaN if there is no estimate.",
  ),
  lockstep_clock_true_offset_from_leader_seconds: gauge(
    clockNodes,
    "True value of this clock minus the leader's clock. NaN while there is no data from the leader.",
  ),
  lockstep_clock_offset_bound_seconds: gauge(
    clockNodes,
    'Error bound of the estimated offset; +Inf if the node has no bound.',
  ),
  lockstep_clock_offset_steady_bound_seconds: gauge(
    clockNodes,
    'Tighter error bound that also assumes constant drift rates; +Inf if there is none.',
  ),
  lockstep_clock_state: gauge(clockNodes, 'Synchronisation status that the node reports; 1 for the current state.', {
    state: Object.values(clockStates),
  }),
  lockstep_console_node_state: gauge(
    consoleOnly,
    'State of the peer: 0 starting, 1 running, 2 paused, 3 unreachable, 4 down.',
    { peer: 'peers' },
  ),
  lockstep_console_node_leads: gauge(consoleOnly, '1 if the member runs and leads. NaN while it is starting.', {
    peer: 'members',
  }),
  lockstep_console_last_event_age_seconds: gauge(
    consoleOnly,
    "Time since the last change of a node's state, partition, heal, jump of a clock, switch or restart of the lock. The label describes it. NaN if there was none.",
    { event: 'own' },
  ),
  lockstep_console_clock_ahead_seconds: gauge(
    consoleOnly,
    "The member's clock minus the leader's clock, or minus the mean of all clocks if no node or several nodes lead. NaN while it is down.",
    { peer: 'members' },
  ),
  lockstep_console_clock_state: gauge(
    consoleOnly,
    "Status of the peer's clock: 0 unknown, 1 in sync with its leader, 2 catching up, 3 free-running, 4 disrupted. NaN while the peer is down.",
    { peer: 'peers' },
  ),
  lockstep_clock_drift_estimate_ratio: gauge(
    clockNodes,
    'Estimated rate of the raw clock relative to the leader, minus 1.',
  ),
  lockstep_clock_frequency_error_ratio: gauge(clockNodes, 'Rate of the raw clock minus 1.'),
  lockstep_clock_frequency_correction_ratio: gauge(
    clockNodes,
    'How much faster the disciplined clock runs than the raw clock, without slewing.',
  ),
  lockstep_clock_correction_pending_seconds: gauge(
    clockNodes,
    'Correction that slewing has not applied yet; positive: forward.',
  ),
  lockstep_clock_slewed_seconds_total: counter(clockNodes, 'Time corrected by slewing.', {
    direction: ['forward', 'backward'],
  }),
  lockstep_clock_steps_total: counter(clockNodes, 'Corrections applied as one step, without injected jumps.', {
    direction: ['forward', 'backward'],
  }),
  lockstep_clock_spread_seconds: gauge(
    consoleOnly,
    "Largest difference between two members' disciplined clocks, at one instant. NaN while fewer than two are up.",
  ),
  lockstep_clock_period_seconds: gauge(consoleOnly, 'Time T between rounds or readings.'),
  lockstep_clock_drift_per_period_seconds: gauge(consoleOnly, '2ρT, where ρ is the assumed drift.'),
  lockstep_clock_in_sync_limit_seconds: gauge(consoleOnly, 'In-sync limit: 4ρT, and at least 10 ms.'),
  lockstep_console_clock_correction: gauge(
    consoleOnly,
    'What the algorithm corrects: 0 nothing (stopped), 1 the time, 2 also the rate. NaN without members.',
    { algorithm: 'clock' },
  ),

  lockstep_true_time_error_seconds: gauge(
    consoleOnly,
    "Maximum difference between the true times of two nodes: 0 on one host, derived from the hosts' clock error bounds on several, +Inf if unknown.",
  ),

  lockstep_sync_rounds_total: counter(
    clockNodes,
    'Berkeley rounds, Cristian readings and Marzullo surveys, by result.',
    {
      algorithm: 'clock',
      result: ['ok', 'timeout', 'rejected', 'refused'],
    },
  ),
  lockstep_sync_samples_discarded_total: counter(
    clockNodes,
    'Discarded clock readings: outside the largest group of agreeing clocks, too late, or from an earlier round.',
    {
      reason: ['outlier', 'slow', 'stale'],
    },
  ),
  lockstep_sync_round_trip_seconds: histogram(
    clockNodes,
    exponentialBuckets(0.001, 10),
    'Round-trip time of clock requests, on the raw clock of the requester.',
    {
      algorithm: 'clock',
    },
  ),
  lockstep_sync_root_delay_seconds: gauge(
    clockNodes,
    'Round-trip time to the leader, from the last accepted sample; 0 for the leader. NaN if the node has no error bound.',
  ),
  lockstep_sync_root_dispersion_seconds: gauge(
    clockNodes,
    'Growth of the error bound since the last accepted sample; 0 for the leader. NaN if the node has no error bound.',
  ),
  lockstep_sync_last_success_timestamp_seconds: gauge(
    clockNodes,
    'Host time of the last accepted round; process start before the first.',
  ),

  lockstep_peer_up: gauge(
    allNodes,
    '1 if this node believes the peer is alive: it is connected to it, and does not suspect it.',
    { peer: 'peers' },
  ),
  lockstep_peer_offset_seconds: gauge(
    clockNodes,
    'Clock of the peer, a member, minus this clock, as last read. NaN if there is no reading.',
    { peer: 'members' },
  ),
  lockstep_peer_round_trip_seconds: gauge(
    clockNodes,
    'Round-trip time of the last clock request to the peer, a member. NaN if there was none.',
    {
      peer: 'members',
    },
  ),
  lockstep_peer_line_exchanges: gauge(
    clockNodes,
    'Number of recent exchanges with the peer, a member, that fit one straight line; it drops when a clock rate changes. NaN if there is no fit.',
    { peer: 'members' },
  ),
  lockstep_peer_send_queue_bytes: gauge(allNodes, 'Bytes waiting in the socket to the peer.', { peer: 'peers' }),
  lockstep_peer_reconnects_total: counter(allNodes, 'Reconnections to peers.'),
  lockstep_peer_auth_failures_total: counter(allNodes, 'Failed handshakes, by reason.', {
    reason: ['bad_proof', 'replay', 'version', 'cluster', 'peer', 'malformed', 'timeout'],
  }),
  lockstep_link_delay_seconds: histogram(
    allNodes,
    [0.002, 0.008, 0.032],
    'True one-way delay of frames from the peer.',
    { peer: 'peers' },
  ),

  lockstep_messages_total: counter(allNodes, 'Messages sent by this node, by kind and outcome.', {
    kind: 'kinds',
    outcome: ['delivered', 'dropped', 'unanswered'],
  }),
  lockstep_messages_expected: gauge(
    consoleOnly,
    'Delivered messages that the formula predicts for the last election; the maximum if it gives a range. NaN until the formula applies to an election.',
    { kind: 'kinds' },
  ),
  lockstep_frames_rejected_total: counter(allNodes, 'Rejected frames, by reason.', {
    reason: ['stale', 'duplicate', 'malformed', 'implausible', 'switched_off', 'rate', 'overflow'],
  }),
  lockstep_ntp_requests_total: counter(clockNodes, 'Datagrams from NTP clients, by result.', {
    result: ['answered', 'ignored', 'limited'],
  }),
  lockstep_stalls_total: counter(allNodes, 'Event-loop gaps beyond the stall limit (pause, freeze, blocking).'),

  lockstep_election_is_leader: gauge(members, '1 if this node is the leader.'),
  lockstep_election_has_leader: gauge(clockNodes, '1 if this node knows a leader.'),
  lockstep_election_leader_id: gauge(clockNodes, 'The id of the leader that this node follows; NaN if it knows none.'),
  lockstep_election_term: gauge(
    clockNodes,
    'Number part of the accepted term; terms compare as (number, node id, incarnation).',
  ),
  lockstep_election_state: gauge(members, 'Role of this node in elections; 1 for the current role.', {
    state: electionRoles,
  }),
  lockstep_election_started_total: counter(members, 'Elections that this node started or joined.', {
    algorithm: 'election',
  }),
  lockstep_election_duration_seconds: histogram(
    members,
    exponentialBuckets(0.01, 10),
    'Time from when this node started or joined an election until it knew the leader.',
    {
      algorithm: 'election',
    },
  ),
  lockstep_election_leader_changes_seen_total: counter(
    clockNodes,
    'Changes of leader that this node saw. The first leader and a re-election of the same leader are not counted.',
  ),
  lockstep_last_election_duration_seconds: gauge(
    consoleOnly,
    'Time from the start of the last election until the last node accepted the leader. NaN before the first election.',
  ),
  lockstep_last_election_messages: gauge(
    consoleOnly,
    'Messages delivered in the last election. NaN before the first election.',
  ),
  lockstep_last_election_messages_expected: gauge(
    consoleOnly,
    'Most delivered messages that the formula allows for the last election. NaN if the formula does not apply to it.',
  ),

  lockstep_suspicions_total: counter(
    members,
    'Peers that this node began to suspect, because they were silent or unreachable.',
    {
      why: ['missed', 'unreachable'],
    },
  ),
  lockstep_failure_detection_seconds: histogram(
    consoleOnly,
    [0.25, 0.5, 0.75, 1, 1.25, 1.5, 2, 3, 5, 10],
    'Time from the last sign of life of a stopped node to the first suspicion.',
  ),
  lockstep_false_suspicions_total: counter(consoleOnly, 'Suspicions of nodes that were in fact running.'),

  lockstep_mutex_state: gauge(members, 'Lock state of this node; 1 for the current state.', { state: mutexStates }),
  lockstep_mutex_entries_total: counter(members, 'Critical sections that this node entered.', { algorithm: 'mutex' }),
  lockstep_mutex_wait_seconds: histogram(
    members,
    exponentialBuckets(0.005, 11),
    'Time from requesting the critical section to entering it.',
  ),
  lockstep_mutex_hold_seconds: histogram(
    members,
    exponentialBuckets(0.01, 8),
    'Time from entering the critical section to leaving it.',
  ),
  lockstep_mutex_incidents_total: counter(
    members,
    'A wait for a suspected node (blocked), a resent message (recovered), a node passed over (skipped), a lease that expired in the critical section (lapsed), a revoked grant (reclaimed), a new token (regenerated), a rejected write (fenced), an abandoned write (unwritten).',
    { what: incidents },
  ),
  lockstep_mutex_overlaps_total: counter(consoleOnly, 'Critical sections that overlapped another in true time.'),
  lockstep_mutex_messages_per_entry_expected: gauge(
    consoleOnly,
    'Messages per entry according to the formula: minimum, maximum, and the means under light and saturated load. NaN if there is no formula.',
    { algorithm: 'mutex', edge: costStatistics },
  ),
  lockstep_ledger_writes_total: counter(
    ledgerOnly,
    'Writes to the ledger: accepted, refused because of a stale fencing token, or accepted with a stale token because fencing is off.',
    { result: ['accepted', 'refused', 'stale_accepted'] },
  ),

  lockstep_faults_active: gauge(
    allNodes,
    'Active faults in this node, by kind. Configured settings are not counted, except message loss.',
    {
      kind: faults,
    },
  ),
  lockstep_console_faults_active: gauge(
    consoleOnly,
    'Active faults injected through the console, by command, including link faults.',
    { kind: lastingFaults },
  ),
  lockstep_clock_faults_total: counter(
    allNodes,
    'Faults injected into the raw clock, by kind. A step here is an injected jump, not a correction.',
    { kind: clockFaults },
  ),

  lockstep_rule_verdict: gauge(consoleOnly, 'Verdict on each invariant; 1 for the current verdict.', {
    rule: 'rules',
    verdict: verdicts,
  }),
  lockstep_rule_violated: gauge(consoleOnly, '1 while a violation of the invariant lasts, and 0 otherwise.', {
    rule: 'rules',
  }),
  lockstep_rule_violations_total: counter(consoleOnly, 'Invariant violations, each counted once.', {
    rule: 'rules',
    verdict: ['expected-violation', 'bug'],
  }),
  lockstep_console_info: gauge(consoleOnly, 'URL of the web UI; always 1.', { url: 'own' }),
  lockstep_console_viewers: gauge(consoleOnly, 'Browsers connected to the web UI.'),
  lockstep_console_frames_dropped_total: counter(consoleOnly, 'Frames not sent to slow browsers.'),
  lockstep_console_events_unreadable_total: counter(
    consoleOnly,
    'Node events that were ignored because they do not match their schema.',
  ),
} as const satisfies Readonly<Record<string, Metric>>;

export type MetricName = keyof typeof metrics;
