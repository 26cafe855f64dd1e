/**
 * The console's second port, which is never published: its health, and its metrics, as every node has them, and for Prometheus the list of
 * all nodes, so that no other is kept by hand.
 *
 * It is alive while it answers, and ready once it hears a node: a console that watches nothing serves an empty room.
 */
import type { Cluster } from '../../common/cluster.ts';
import { routes, type Scrape, type Target } from '../../common/net/http.ts';
import { namesOf } from '../../common/net/names.ts';
import { openPort, type Port } from '../../common/net/port.ts';
import type { ControlRoom } from '../monitor/control-room.ts';

/** Only health checks and Prometheus come here. */
const strangers = 64;

export function createHealthPort(cluster: Cluster, room: ControlRoom, metrics: Scrape): Port {
  const missing = (): readonly string[] => (room.picture.up.size > 0 ? [] : [`a node: none of ${room.nodes.length} is heard`]);
  const readiness = (): object => ({ ok: missing().length === 0, up: room.picture.up.size, nodes: room.nodes.length });
  const answers = { missing, readiness, errorFields: { ok: false }, metrics, targets: targetsOf(cluster) };
  return openPort(routes(namesOf(cluster), answers), strangers);
}

/** Who a node is, is a label of its target, and never of its metrics: no node can take another's name. */
const targetsOf = (cluster: Cluster): readonly Target[] =>
  cluster.map(({ name, role, host, port }) => ({ targets: [`${host}:${port}`], labels: { node: name, role } }));
