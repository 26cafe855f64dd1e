/** The list of nodes in the format of Prometheus's service discovery, which is the same for a file and for HTTP. */
import type { Cluster } from './cluster.ts';
import type { Target } from './net/http.ts';

/**
 * Prometheus takes a node's name from this list and never from the node's own metrics, so no node can report under
 * another node's name. `suffix` completes each host name, as `.lockstep` does for another Kubernetes namespace.
 */
export const targetsOf = (cluster: Cluster, suffix = ''): readonly Target[] =>
  cluster.map(({ name, role, host, port }) => ({
    targets: [`${host}${suffix}:${port}`],
    labels: { node: name, role },
  }));
