/**
 * Collects a node's metrics. Events increment counters and set some gauges; the other gauges are read at each
 * Prometheus scrape. The running algorithms determine which series are exported, so a switch can change the series.
 */

import type { Oscillator } from '../../../shared/algorithms/clocks/oscillator.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { labelsOf, type RunningAlgorithms, type RunningLabels } from '../../../shared/runtime/metrics/kinds.ts';
import { metricSamplesOf } from '../../../shared/runtime/metrics/samples.ts';
import { wireVersion } from '../../../shared/runtime/wire/wire.ts';
import type { Peer } from '../../common/cluster.ts';
import type { Config } from '../../common/config/node-config.ts';
import { type Meters, type MetricText, createMeters as registerMeters } from '../../common/metrics.ts';
import type { LocalSnapshot } from '../runtime.ts';
import { ElectionMeter } from './election-meter.ts';
import {
  clearReadings,
  type LinkStatus,
  recordReading,
  setClockGauges,
  setFaultGauges,
  setPeerGauges,
} from './gauges.ts';
import { MessageMeter } from './message-meter.ts';
import { MutexMeter } from './mutex-meter.ts';

export interface NodeMetrics {
  readonly meters: Meters;
  /** The message kinds that are counted from the start. */
  readonly kinds: readonly string[];
  countMessage(kind: string, outcome: string): void;
  observe(event: HistoryEvent, wallUs: number): void;
  /** Clears the clock readings of a peer whose link has closed. */
  onDisconnected(peer: Peer): void;
  /** Renders all metrics for one instant. */
  text(snapshot: LocalSnapshot, links: LinkStatus): Promise<string>;
}

interface MetricsSetup {
  readonly config: Pick<Config, 'self' | 'node' | 'oscillator' | 'rules'>;
  readonly peers: readonly Peer[];
  readonly version: string;
  /** Returns the current state of the raw clock. */
  readonly oscillator: () => Oscillator;
  readonly nameOf: (id: number) => string;
  readonly processMetrics?: MetricText;
}

export function createNodeMetrics(
  { config, peers, version, oscillator, nameOf, processMetrics }: MetricsSetup,
  wallUs: number,
): NodeMetrics {
  const { self, node } = config;
  const clock = self.role === 'member' ? node.clock : node.servers === 'all' ? 'marzullo' : 'cristian';
  const labels = labelsOf(self.role, { clock, election: node.election, mutex: node.mutex?.algorithm });
  const members = peers.filter(({ role }) => role === 'member');
  const namesOf = (nodes: readonly Peer[]): readonly string[] => nodes.map(({ name }) => name);
  const meters = registerMeters(
    self.role,
    { ...labels, peers: namesOf(peers), members: namesOf(members), rules: [] },
    processMetrics,
  );
  const elections = new ElectionMeter(labels.election, node.election?.mode, meters);
  const mutex = new MutexMeter(labels.mutex, meters);
  const messages = new MessageMeter(labels.kinds, meters);
  const suspected = new Set<NodeId>();
  let lies = 0;
  meters.set('lockstep_build_info', { version, wire: `${wireVersion}`, node_version: process.version }, 1);
  meters.set('lockstep_sync_last_success_timestamp_seconds', {}, wallUs / 1e6);
  clearReadings(meters, members);

  /** Applies a switch. The metrics of an algorithm that was not switched continue unchanged. */
  function applySwitch(running: RunningAlgorithms, generation: number): void {
    const next: RunningLabels = labelsOf(self.role, running);
    meters.setLabels(next);
    messages.setKinds(next.kinds);
    elections.switchTo(next.election, running.election?.mode);
    mutex.switchTo(next.mutex, generation);
  }

  return {
    meters,
    kinds: labels.kinds,
    countMessage: (kind, outcome) => messages.count(kind, outcome),
    observe(event, at) {
      if (event.kind === 'node.switched') applySwitch(runningAfter(event), event.generation);
      for (const sample of metricSamplesOf(event, nameOf)) meters.add(sample);
      recordReading(meters, event, at, nameOf);
      elections.observe(event);
      mutex.observe(event);
      switch (event.kind) {
        case 'heartbeat.suspected':
          suspected.add(event.peer);
          break;
        case 'heartbeat.trusted':
          suspected.delete(event.peer);
          break;
        case 'node.lies':
          lies = event.by === 0 ? 0 : lies + 1;
          break;
        case 'election.elected':
          clearReadings(meters, members);
          break;
      }
    },
    onDisconnected(peer) {
      if (peer.role === 'member') clearReadings(meters, [peer]);
    },
    text(snapshot, links) {
      setClockGauges(meters, snapshot);
      setPeerGauges(meters, peers, {
        queued: (id) => links.queued(id),
        isUp: (id) => links.isUp(id) && !suspected.has(id),
      });
      setFaultGauges(meters, { oscillator: oscillator(), configured: config.oscillator, rules: config.rules, lies });
      return messages.scrape(meters.text);
    },
  };
}

/** The algorithms that run after the switch. */
const runningAfter = ({
  clock,
  election,
  mode,
  mutex,
}: Extract<HistoryEvent, { kind: 'node.switched' }>): RunningAlgorithms => ({
  clock,
  election: { algorithm: election, mode },
  mutex: mutex ?? undefined,
});
