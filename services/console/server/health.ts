/**
 * The console's second port, which is never published outside the cluster's network. Like a node's port, it serves health checks and metrics. It also
 * serves the list of nodes for Prometheus service discovery, so no such list is maintained by hand.
 *
 * The liveness check passes whenever the console responds. The readiness check passes once at least one node is up, because before that the console
 * has nothing to show.
 */
import type { Cluster } from '../../common/cluster.ts';
import { createHostCheck } from '../../common/net/host-header.ts';
import { createRoutes, type Scrape, type Target } from '../../common/net/http.ts';
import { openPort, type Port } from '../../common/net/port.ts';
import type { Monitor } from '../monitor/monitor.ts';

/** The limit is low because only health checks and Prometheus use this port. */
const maxAnonymousConnections = 64;

export function createHealthPort(cluster: Cluster, monitor: Monitor, metrics: Scrape): Port {
  const missing = (): readonly string[] => (monitor.snapshot.up.size > 0 ? [] : [`a node: none of the ${monitor.nodes.length} nodes is reporting`]);
  const readiness = (): object => ({ ok: missing().length === 0, up: monitor.snapshot.up.size, nodes: monitor.nodes.length });
  const answers = { missing, readiness, errorFields: { ok: false }, metrics, targets: targetsOf(cluster) };
  return openPort(createRoutes(createHostCheck(cluster), answers), maxAnonymousConnections);
}

/** Prometheus takes a node's name from this list and never from the node's own metrics, so no node can report under another node's name. */
const targetsOf = (cluster: Cluster): readonly Target[] =>
  cluster.map(({ name, role, host, port }) => ({ targets: [`${host}:${port}`], labels: { node: name, role } }));
