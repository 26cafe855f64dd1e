/** A cluster in virtual time whose console stores its run in a real file, and is killed and started again. */
import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseRunFile, type RunFacts } from '../../../services/console/runs/format.ts';
import { RunWriter } from '../../../services/console/runs/run-writer.ts';
import { release } from '../../../shared/core/release.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import { WatchedCluster } from './watched-cluster.ts';

export const factsOf = ({ nodes }: WatchedCluster): RunFacts => ({
  release,
  nodes: nodes.map(({ id, name, role }) => ({ id, name, role })),
  runtime: 'docker',
  wall: { wallUs: Date.UTC(2027, 0) * 1_000 },
  cluster: 'cluster',
  audience: 'audience',
});

export interface RestartPlan {
  readonly folder: string;
  readonly lines: readonly (readonly [seconds: number, method: keyof WatchedCluster, ...args: unknown[]])[];
  readonly gaps?: readonly (readonly [fromS: number, toS: number])[];
  readonly endS: number;
  readonly seed?: number;
  readonly changes?: Partial<Scenario>;
  readonly retained?: number;
}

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
}: RestartPlan) {
  const cluster = new WatchedCluster(seed, changes);
  Object.assign(cluster, { retained, defersLinkFaults: true });
  for (const { id } of cluster.nodes) cluster.after(0.3 * cluster.random(), () => cluster.start(id));
  for (const [seconds, method, ...args] of lines) {
    const action = cluster[method];
    assert(typeof action === 'function', `${method} is not a method`);
    cluster.after(seconds, () => Reflect.apply(action, cluster, args));
  }
  const file = join(folder, 'run.jsonl');
  const read = () => parseRunFile(readFileSync(file, 'utf8'));
  const runTo = (seconds: number) => cluster.run(seconds - cluster.sim.now() / 1e6);
  let isStored = false;

  async function watch(fromS: number, toS: number, id: string): Promise<void> {
    cluster.after(fromS - cluster.sim.now() / 1e6, () =>
      cluster.startConsole({ newId: id, last: isStored ? read() : undefined }),
    );
    const writer = new RunWriter(file);
    for (let atS = fromS; atS < toS; ) {
      atS = Math.min(atS + 2, toS);
      const stored = runTo(atS).monitor?.stored;
      if (stored !== undefined) await writer.write(stored, factsOf(cluster));
      isStored ||= stored !== undefined;
    }
    cluster.console?.kill();
  }

  const starts = [0, ...gaps.map(([, toS]) => toS)];
  for (const [i, fromS] of starts.entries()) await watch(fromS, gaps[i]?.[0] ?? endS, `run-${i + 1}`);
  return { cluster, journal: cluster.monitor?.journal, file, read };
}
