import { nodeNamer } from '../../shared/core/text/names.ts';
import { MessageCounter } from '../../shared/runtime/driver/counts.ts';
import { wallNow } from '../common/clock.ts';
import { consoleId, fingerprint, needsConnection, type Peer } from '../common/cluster.ts';
import type { Config } from '../common/config/node-config.ts';
import type { Logger } from '../common/log.ts';
import { startProcessMetrics } from '../common/metrics.ts';
import type { Identity } from '../common/net/handshake.ts';
import { createNodeMetrics, type NodeMetrics } from './metrics/node-metrics.ts';
import type { NodeRuntime } from './runtime.ts';
import type { RestoredState } from './state.ts';

/** What the parts of a node share. */
export interface NodeContext {
  readonly config: Config;
  readonly identity: Identity;
  /** The nodes that this node keeps a connection to. */
  readonly peers: readonly Peer[];
  readonly log: Logger;
  readonly metrics: NodeMetrics;
  readonly counts: MessageCounter;
  nameOf(id: number): string;
  /** It exists once the port is open, and so before any connection or request. */
  runtime(): NodeRuntime;
}

export function createContext(
  config: Config,
  version: string,
  log: Logger,
  { clock, incarnation }: RestoredState,
  runtime: NodeContext['runtime'],
): NodeContext {
  const { cluster, self, key } = config;
  const nameOf = nodeNamer([...cluster, { id: consoleId, name: 'console' }]);
  const peers = cluster.filter((peer) => needsConnection(self, peer));
  const metrics = createNodeMetrics(
    { config, peers, version, oscillator: () => clock.oscillator, nameOf, processMetrics: startProcessMetrics() },
    wallNow(),
  );
  return {
    config,
    identity: { key, cluster: fingerprint(cluster), id: self.id, incarnation },
    peers,
    log,
    metrics,
    counts: new MessageCounter(metrics.kinds, metrics.countMessage),
    nameOf,
    runtime,
  };
}
