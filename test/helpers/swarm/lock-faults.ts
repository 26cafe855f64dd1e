/**
 * Fault injection for the lock protocol alone. Nodes crash and restart. Links are cut until both ends suspect each
 * other, and then healed. Links also lose messages without causing a suspicion.
 */
import type { MutexConfig } from '../../../shared/algorithms/locks/config.ts';
import { incarnation, nodeId } from '../../../shared/core/protocol.ts';
import { between, stream } from '../../../shared/core/random.ts';
import { LockCluster, lan, light, type Setup } from '../sim/lock-cluster.ts';

export interface LockFaults {
  readonly crashes?: number;
  readonly cuts?: number;
  /** The number of pauses. A resumed node handles all its queued inputs at once. */
  readonly pauses?: number;
  /** The number of partitions that are too short to cause a suspicion. */
  readonly gaps?: number;
  /** The fraction of messages that are lost during the fault period. */
  readonly loss?: number;
}

/** The end of the fault period, in milliseconds. */
const faultsEndMs = 8_500;
/** The run length in milliseconds: more than every node needs for all its entries. */
const runLengthMs = 240_000;

/** Runs a period with faults, and then a period without, in which every waiting node should enter. */
export function runLockWithFaults(
  config: Partial<MutexConfig>,
  size: number,
  seed: number,
  { crashes = 0, cuts = 0, pauses = 0, gaps = 0, loss = 0 }: LockFaults,
  mutate: NonNullable<Setup['mutate']> = (protocol) => protocol,
): LockCluster {
  const random = stream(seed, 'faults');
  const cut = new Map<string, number>();
  const isCut = (a: number, b: number): boolean => (cut.get(`${Math.min(a, b)}/${Math.max(a, b)}`) ?? 0) > 0;
  const sever = (a: number, b: number, by: number): void => {
    const link = `${Math.min(a, b)}/${Math.max(a, b)}`;
    cut.set(link, (cut.get(link) ?? 0) + by);
  };
  let lossy = loss > 0;
  const sides = new Map<number, number>();
  const isLost = (a: number, b: number, draw: () => number): boolean =>
    isCut(a, b) || (sides.get(a) ?? 0) !== (sides.get(b) ?? 0) || (lossy && draw() < loss);
  const randomNode = (): number => 1 + Math.floor(random() * size);
  const locks = new LockCluster({
    config: { workload: light(60, 20), ...config },
    size,
    seed,
    each: 60,
    mutate,
    delay: (from, to, message, draw) => (isLost(from, to, draw) ? undefined : lan(from, to, message, draw)),
    canReach: (by, of) => !isCut(by, of),
  });
  locks.at(faultsEndMs, () => {
    lossy = false;
  });
  let term = 0;
  /** Makes the highest live node leader, in a new term. */
  const elect = (): void => {
    const up = [...locks.sites.values()].filter((site) => site.up).map((site) => site.id);
    if (up.length > 0) locks.lead(Math.max(...up), ++term);
  };
  elect();
  for (let i = 0; i < crashes; i++) {
    const id = randomNode();
    const at = between(random, 50, 8_000);
    locks.at(at, () => locks.crash(id));
    locks.at(at + 100, elect);
    locks.at(at + between(random, 1, 600), () => {
      if (!locks.site(id).up) locks.start(id);
      elect();
    });
  }
  for (let i = 0; i < cuts; i++) {
    const a = randomNode();
    const b = 1 + (a % size);
    const at = between(random, 50, 8_000);
    const notify = (by: number, of: number, kind: 'trusted' | 'suspected'): void => {
      const peer = nodeId(of);
      const start = locks.site(of);
      if (start.up)
        locks.signal(by, kind === 'suspected' ? { kind, peer } : { kind, peer, incarnation: incarnation(start.start) });
    };
    locks.at(at, () => sever(a, b, 1));
    locks.at(at + 100, () => {
      notify(a, b, 'suspected');
      notify(b, a, 'suspected');
    });
    locks.at(at + between(random, 150, 400), () => {
      sever(a, b, -1);
      if (isCut(a, b)) return;
      notify(a, b, 'trusted');
      notify(b, a, 'trusted');
    });
  }
  for (let i = 0; i < pauses; i++) {
    const id = randomNode();
    const at = between(random, 50, 8_000);
    locks.at(at, () => locks.pause(id));
    locks.at(at + between(random, 10, 500), () => locks.resume(id));
  }
  for (let i = 0; i < gaps; i++) {
    const at = between(random, 50, 8_000);
    locks.at(at, () => {
      for (const id of locks.sites.keys()) sides.set(id, Math.floor(random() * 2));
    });
    locks.at(at + between(random, 20, 500), () => sides.clear());
  }
  return locks.run(runLengthMs);
}
