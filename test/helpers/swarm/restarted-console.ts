/** A cluster in virtual time whose console stores its run in a real file, and is killed and started again. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseRunFile } from '../../../services/console/runs/format.ts';
import { RunWriter } from '../../../services/console/runs/run-writer.ts';
import { release } from '../../../shared/core/release.ts';
import { recordCommand } from '../../../shared/monitor/commands/given.ts';
import { WatchedCluster } from './watched-cluster.ts';

export const factsOf = ({ nodes }) => ({
  release,
  nodes: nodes.map(({ id, name, role }) => ({ id, name, role })),
  runtime: 'docker',
  wall: { wallUs: Date.UTC(2027, 0) * 1_000 },
  cluster: 'cluster',
  audience: 'audience',
});

/**
 * Each line is `[seconds, method of the cluster, ...arguments]`. Each gap is `[fromS, toS]`: the console last writes at
 * `fromS`, and the next one starts at `toS`. `retained` is the number of characters of events that a node keeps.
 */
export async function watchWithRestarts({
  folder,
  lines,
  gaps = [],
  endS,
  seed = 1,
  changes = {},
  retained = Infinity,
}) {
  const cluster = new WatchedCluster(seed, changes);
  Object.assign(cluster, { retained, defersLinkFaults: true });
  cluster.recordUnfinishedKill = (id) =>
    recordCommand(cluster.monitor, { verb: 'kill', args: [`${id}`], nodes: [id], number: 1 }, cluster.sim.now());
  for (const { id } of cluster.nodes) cluster.after(0.3 * cluster.random(), () => cluster.start(id));
  for (const [seconds, method, ...args] of lines) cluster.after(seconds, () => cluster[method](...args));
  const file = join(folder, 'run.jsonl');
  const read = () => parseRunFile(readFileSync(file, 'utf8'));
  const runTo = (seconds) => cluster.run(seconds - cluster.sim.now() / 1e6);
  let isStored = false;

  async function watch(fromS, toS, id) {
    cluster.after(fromS - cluster.sim.now() / 1e6, () =>
      cluster.startConsole({ newId: id, last: isStored ? read() : undefined }),
    );
    const writer = new RunWriter(file);
    for (let atS = fromS; atS < toS; ) {
      atS = Math.min(atS + 2, toS);
      const { stored } = runTo(atS).monitor;
      if (stored !== undefined) await writer.write(stored, factsOf(cluster));
      isStored ||= stored !== undefined;
    }
    cluster.console.kill();
  }

  const times = [0, ...gaps.flat(), endS];
  for (let i = 0; i < times.length; i += 2) await watch(times[i], times[i + 1], `run-${i / 2 + 1}`);
  return { cluster, journal: cluster.monitor.journal, file, read };
}
