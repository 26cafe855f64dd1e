/** What the owner of a `WatchedCluster` can do to its nodes. */

import { clusterOf } from '../../../services/launcher/cluster.ts';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { recordProcessFault } from '../../../shared/monitor/commands/process-commands.ts';
import { switchable } from '../../../shared/runtime/node/switch-arguments.ts';

/** Each takes the cluster, a node, a duration in seconds, and a function that picks from a list. */
export const nodeFaults = {
  kill(cluster, id, lasts) {
    cluster.kill(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  'kill by command'(cluster, id, lasts) {
    cluster.killByCommand(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  'kill for good': (cluster, id) => cluster.kill(id),
  stop(cluster, id, lasts) {
    cluster.stop(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  pause(cluster, id, lasts) {
    cluster.pause(id);
    cluster.after(lasts, () => cluster.resume(id));
  },
  partition(cluster, id, lasts) {
    const side = [id, id === 1 ? 2 : 1];
    cluster.split([side, cluster.nodes.flatMap((node) => (side.includes(node.id) ? [] : [node.id]))]);
    cluster.after(2 * lasts, () => cluster.heal());
  },
  scramble: (cluster) => cluster.request({ verb: 'scramble' }),
};

export const ownerFaults = {
  ...nodeFaults,
  'pause by command'(cluster, id, lasts) {
    recordProcessFault(cluster.monitor, 'pause', cluster.boxes.get(id).node.name, cluster.sim.now() + lasts * 1e6);
    nodeFaults.pause(cluster, id, lasts);
  },
  jump: (cluster, id, lasts) => cluster.step(id, Math.round(lasts * 1e5)),
  switch(cluster, _id, _lasts, pick) {
    const choices = [{ election: pick(switchable.election) }, { clock: 'cristian' }, { mutex: pick(lockNames) }];
    cluster.request({ verb: 'switch', choice: pick(choices) });
  },
};

export const nodesOf = (members, drifts = 'large') =>
  clusterOf(members).map(({ id, name, role, offsetMs, driftPpm }) => ({
    id,
    name,
    role,
    offset: 1_000 * offsetMs,
    drift: driftPpm[drifts],
  }));

/** The nodes and the tuning of a live cluster with this value of DRIFTS. */
export function withDrifts(members, drifts) {
  const { cristian, berkeley } = homeScenario.tuning;
  return { nodes: nodesOf(members, drifts), tuning: { cristian, berkeley, ...(drifts === 'large' && { drifts }) } };
}
