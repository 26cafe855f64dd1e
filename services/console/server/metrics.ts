/**
 * The console's Prometheus metrics: the spread, the status of each clock, the last election, the active faults, the
 * verdicts, and statistics about connected browsers. A query cannot compute the spread from the nodes' own metrics,
 * because the nodes are scraped up to a second apart. The console knows all clocks at the same instant.
 */

import type { MutexAlgorithm } from '../../../shared/algorithms/locks/config.ts';
import { invariants } from '../../../shared/checkers/invariants.ts';
import { costOf, quorumSize } from '../../../shared/checkers/mutex/cost.ts';
import { splitByStanding } from '../../../shared/checkers/standing.ts';
import { type VerdictKind, verdictKinds } from '../../../shared/checkers/verdict.ts';
import { nodeStates } from '../../../shared/core/node-state.ts';
import { isLeading } from '../../../shared/monitor/frames/leaders.ts';
import type { ElectionView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { presentOffsetsOf } from '../../../shared/monitor/frames/present-offsets.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { maxHostSkewUs } from '../../../shared/monitor/sentences/caveats.ts';
import { describeChange } from '../../../shared/monitor/sentences/changes.ts';
import { labelsOf } from '../../../shared/runtime/metrics/kinds.ts';
import {
  type CostEdge,
  clockCorrections,
  lastingFaults,
  type MetricName,
  shownClockStates,
} from '../../../shared/runtime/metrics/metrics.ts';
import { shownStatusOf } from '../../../shared/runtime/sentences/sync-status.ts';
import { wireVersion } from '../../../shared/runtime/wire/wire.ts';
import { createMeters, type Meters, type MetricText } from '../../common/metrics.ts';
import type { Scrape } from '../../common/net/http.ts';
import type { Live } from './live.ts';

const violations: readonly VerdictKind[] = ['expected-violation', 'bug'];
/**
 * An election with one of these verdicts was not affected by any fault, so the formulas for message counts apply to it.
 */
const undisturbedVerdicts: readonly VerdictKind[] = ['holds', 'bug'];

export function consoleMetrics(
  monitor: Monitor,
  live: Pick<Live, 'viewers' | 'dropped'>,
  own: { readonly version: string; readonly url: string },
  processMetrics?: MetricText,
): Scrape {
  const currentLabels = () => ({ ...labelsOf('console', monitor.running), rules: invariants });
  let { running } = monitor;
  let labels = currentLabels();
  const peers = monitor.nodes.filter(({ role }) => role !== 'ledger').map(({ name }) => name);
  const members = monitor.nodes.filter(({ role }) => role === 'member').map(({ name }) => name);
  const registry = createMeters('console', { ...labels, peers, members }, processMetrics);
  const lastTotals = new Map<string, number>();
  let expectedByKind: Readonly<Record<string, number>> = {};
  registry.set(
    'lockstep_build_info',
    { version: own.version, wire: `${wireVersion}`, node_version: process.versions.node },
    1,
  );
  registry.set('lockstep_console_info', { url: own.url }, 1);

  /** Raises a counter to a total that is counted elsewhere. */
  function raiseCounter(metric: MetricName, labels: Readonly<Record<string, string>>, total: number): void {
    const series = [metric, ...Object.values(labels)].join();
    registry.add({ metric, labels, value: total - (lastTotals.get(series) ?? 0) });
    lastTotals.set(series, total);
  }

  function refresh(): void {
    const { state } = monitor.snapshot;
    const { spreadUs, hosts, verdicts, elections, ledger, faults } = state;
    if (monitor.running !== running) {
      running = monitor.running;
      labels = currentLabels();
      registry.setLabels(labels);
    }
    registry.set('lockstep_clock_spread_seconds', {}, spreadUs === null ? Number.NaN : spreadUs / 1e6);
    registry.set('lockstep_true_time_error_seconds', {}, maxHostSkewUs(hosts) / 1e6);
    setClockSettings(registry, state, running.clock);
    setNodeStates(registry, state);
    setLastEvent(registry, monitor);
    setLastElection(registry, elections.last);
    for (const kind of lastingFaults)
      registry.set('lockstep_console_faults_active', { kind }, faults.filter(({ verb }) => verb === kind).length);
    registry.set('lockstep_console_viewers', {}, live.viewers());
    raiseCounter('lockstep_mutex_overlaps_total', {}, ledger?.overlaps ?? 0);
    raiseCounter('lockstep_console_frames_dropped_total', {}, live.dropped());
    raiseCounter(
      'lockstep_console_events_unreadable_total',
      {},
      monitor.nodes.reduce((sum, { unreadable }) => sum + unreadable, 0),
    );
    const { wrongNow } = splitByStanding(verdicts);
    for (const rule of invariants) {
      registry.set('lockstep_rule_violated', { rule }, wrongNow.some((found) => found.rule === rule) ? 1 : 0);
      const verdict = verdicts.find((found) => found.rule === rule)?.verdict;
      for (const verdictName of verdictKinds)
        registry.set('lockstep_rule_verdict', { rule, verdict: verdictName }, verdictName === verdict ? 1 : 0);
      for (const verdictName of violations)
        raiseCounter(
          'lockstep_rule_violations_total',
          { rule, verdict: verdictName },
          monitor.violations(rule, verdictName),
        );
    }
    for (const us of monitor.suspicions.takeDetectionTimes())
      registry.add({ metric: 'lockstep_failure_detection_seconds', labels: {}, value: us / 1e6 });
    raiseCounter('lockstep_false_suspicions_total', {}, monitor.suspicions.falseCount);
    if (elections.last !== null && undisturbedVerdicts.includes(elections.last.verdict.verdict))
      expectedByKind = { ...expectedByKind, ...expectedOf(elections.last) };
    for (const kind of labels.kinds)
      registry.set('lockstep_messages_expected', { kind }, expectedByKind[kind] ?? Number.NaN);
    const algorithm = monitor.running.mutex;
    for (const [edge, messages] of Object.entries(algorithm === undefined ? {} : perEntry(algorithm, monitor)))
      registry.set('lockstep_mutex_messages_per_entry_expected', { algorithm: algorithm ?? '', edge }, messages);
  }

  return {
    contentType: registry.contentType,
    text() {
      refresh();
      return registry.text();
    },
  };
}

function setClockSettings(registry: Meters, { clockLimits, setup }: StateView, algorithm: string): void {
  registry.set('lockstep_clock_period_seconds', {}, clockLimits.periodUs / 1e6);
  registry.set('lockstep_clock_drift_per_period_seconds', {}, clockLimits.driftUs / 1e6);
  registry.set('lockstep_clock_in_sync_limit_seconds', {}, clockLimits.inSyncUs / 1e6);
  registry.set('lockstep_console_clock_correction', { algorithm }, correctionIndexOf(setup));
}

function correctionIndexOf(setup: StateView['setup']): number {
  if (setup === null) return Number.NaN;
  if (setup.sync === 'off') return clockCorrections.indexOf('none');
  const correctsRate = setup.clock !== 'program' && setup.discipline !== 'offset';
  return clockCorrections.indexOf(correctsRate ? 'rate' : 'time');
}

function setNodeStates(registry: Meters, cluster: StateView): void {
  const { offsetsUs } = presentOffsetsOf(cluster);
  for (const node of cluster.nodes) {
    registry.set('lockstep_console_node_state', { peer: node.name }, nodeStates.indexOf(node.state));
    registry.set(
      'lockstep_console_node_leads',
      { peer: node.name },
      node.state === 'starting' ? Number.NaN : Number(isLeading(node)),
    );
    const shown = node.up ? shownStatusOf(node, cluster) : undefined;
    const index = (shownClockStates as readonly unknown[]).indexOf(shown);
    registry.set('lockstep_console_clock_state', { peer: node.name }, index < 0 ? Number.NaN : index);
    const aheadUs = offsetsUs.get(node.id) ?? Number.NaN;
    registry.set('lockstep_console_clock_ahead_seconds', { peer: node.name }, aheadUs / 1e6);
  }
}

function setLastEvent(registry: Meters, { journal, nodes, snapshot, switches }: Monitor): void {
  const change = journal.changeAt();
  const convergence = journal.lastAt('convergence');
  const nameOf = (id: number): string => nodes.find((node) => node.id === id)?.name ?? `${id}`;
  const switchUs = switches.all.at(-1)?.trueUs ?? 0;
  const switchText = switches.endsWithLockRestart ? 'The lock restarted' : 'The last switch was';
  const [last = { event: 'none', atUs: Number.NaN }] = [
    ...(change === undefined ? [] : [{ event: describeChange(change, nameOf), atUs: change.fromUs }]),
    ...(convergence?.origin === 'jump' ? [{ event: 'Clocks were set apart', atUs: convergence.fromUs }] : []),
    ...(switchUs > 0 ? [{ event: switchText, atUs: switchUs }] : []),
  ].sort((a, b) => b.atUs - a.atUs);
  const ageUs = Math.max(0, snapshot.atUs - last.atUs);
  registry.set('lockstep_console_last_event_age_seconds', { event: last.event }, ageUs / 1e6);
}

function setLastElection(registry: Meters, last: ElectionView | null): void {
  // `at-risk` means that an assumption was broken, but that the counts fit the formula nevertheless.
  const applies = last !== null && [...undisturbedVerdicts, 'at-risk'].includes(last.verdict.verdict);
  const expected = applies ? last.expected.most : null;
  registry.set('lockstep_last_election_duration_seconds', {}, (last?.durationUs ?? Number.NaN) / 1e6);
  registry.set('lockstep_last_election_messages', {}, last?.delivered ?? Number.NaN);
  registry.set('lockstep_last_election_messages_expected', {}, expected ?? Number.NaN);
}

/** Returns the expected number of delivered messages of each kind. For a range, this is the upper limit. */
const expectedOf = ({ messages }: ElectionView): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(messages).map(([kind, { expected }]) => [kind, expected.delivered.most ?? Number.NaN]),
  );

/** Returns the expected messages per critical section entry, for all configured members. */
function perEntry(
  algorithm: MutexAlgorithm,
  { nodes, lock }: Pick<Monitor, 'nodes' | 'lock'>,
): Readonly<Record<CostEdge, number>> {
  const n = nodes.filter(({ role }) => role === 'member').length;
  const { least, most, light, saturated } = costOf({
    algorithm,
    n,
    tree: lock.tree,
    quorum: quorumSize(lock.quorums, n),
  });
  return {
    least,
    most: Number.isFinite(most) ? most : Number.NaN,
    light: light ?? Number.NaN,
    saturated: saturated ?? Number.NaN,
  };
}
