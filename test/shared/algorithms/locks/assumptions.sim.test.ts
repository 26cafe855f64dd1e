/** Why some lock algorithms need FIFO links, and why Maekawa's algorithm needs its later corrections. */
import { describe, expect, it } from 'vitest';
import type { MutexConfig, Workload } from '../../../../shared/algorithms/locks/config.ts';
import type { LockMutator } from '../../../../shared/algorithms/locks/options.ts';
import { incarnation, nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { fixedDelay, LockCluster, onDemand, type Setup } from '../../../helpers/sim/lock-cluster.ts';

describe("Lamport's lock over non-FIFO links", () => {
  /** Both nodes request at the same time. The request of node 1 takes 100 times as long as any other message. */
  const scripted = (links: MutexConfig['links']): LockCluster => {
    const delay: NonNullable<Setup['delay']> = (from, _, message) =>
      from === 1 && message.kind === 'lamport.request' ? 100 : 1;
    const locks = new LockCluster({
      config: { algorithm: 'lamport', workload: onDemand(200), links },
      size: 2,
      delay,
      fifo: false,
    });
    locks.at(10, () => {
      locks.enter(1);
      locks.enter(2);
    });
    return locks.run();
  };

  it('violates mutual exclusion when an ACK overtakes an earlier REQUEST', () => {
    const { overlaps, entries } = scripted('fair-loss');
    expect(overlaps).toBe(1);
    expect(entries.map(({ node, entered }) => [node, entered])).toEqual([
      [2, 12],
      [1, 111],
    ]);
  });

  it('keeps mutual exclusion over sessions', () => {
    const { overlaps, entries } = scripted('perfect');
    expect(overlaps).toBe(0);
    expect(entries.map(({ node }) => node)).toEqual([1, 2]);
  });
});

describe.each(['maekawa', 'lamport', 'ricart-agrawala', 'roucairol-carvalho'] as const)(
  '%s over fair-loss links',
  (algorithm) => {
    // Both nodes request the lock at 0 ms and again after a minute. A message takes 5 ms.
    const times = [1, 7, 12, 30];
    it.each(times.flatMap((first) => times.map((second) => [first, second])))(
      'works when the first heartbeats arrive at %d and %d ms',
      (...arrivals) => {
        const locks = new LockCluster({
          config: { algorithm, workload: onDemand(), links: 'fair-loss' },
          size: 2,
          delay: fixedDelay(5),
          canReach: () => false,
        });
        for (const id of [1, 2]) {
          locks.enter(id);
          locks.at(arrivals[id - 1], () =>
            locks.signal(id, { kind: 'trusted', peer: nodeId(3 - id), incarnation: incarnation(1) }),
          );
          locks.at(60_000, () => locks.enter(id));
        }
        const { entries, overlaps, waiting } = locks.run();
        expect({ entries: entries.length, overlaps, waiting }).toEqual({ entries: 4, overlaps: 0, waiting: [] });
      },
    );
  },
);

describe("Maekawa's lock", () => {
  const [a, b, c] = [nodeId(1), nodeId(2), nodeId(3)];
  const runCycle = (yields: boolean): LockCluster => {
    const quorums = [
      [a, b],
      [b, c],
      [c, a],
    ];
    const locks = new LockCluster({
      config: { algorithm: 'maekawa', workload: onDemand(), quorums, yields },
      size: 3,
      delay: fixedDelay(5),
    });
    locks.at(2_000, () => {
      for (const id of [a, b, c]) locks.enter(id);
    });
    return locks.run();
  };

  it('deadlocks without INQUIRE and YIELD: the nodes wait for each other in a cycle', () => {
    const locks = runCycle(false);
    expect(locks.entries).toEqual([]);
    expect([a, b, c].map((id) => locks.awaits(id))).toEqual([[b], [c], [a]]);
    expect(runCycle(true).entries).toHaveLength(3);
  });

  it("sometimes deadlocks under moderate load without Sanders' correction", () => {
    /** Sends FAILED only to the node whose request is being handled. */
    const uncorrected: LockMutator = (_, algorithm) => ({
      ...algorithm,
      receive(s, from, message, here) {
        const [next, ...sends] = algorithm.receive(s, from, message, here);
        const isKept = (effect: (typeof sends)[number]): boolean =>
          !('to' in effect) ||
          effect.to === from ||
          (effect.message as { readonly kind: string }).kind !== 'maekawa.failed';
        return [next, ...sends.filter(isKept)];
      },
    });
    const workload: Workload = { think: milliseconds(30), shortest: milliseconds(1), longest: milliseconds(3) };
    const countDeadlocks = (plant?: LockMutator): number =>
      Array.from(
        { length: 60 },
        (_, seed) =>
          new LockCluster({
            config: { algorithm: 'maekawa', workload, ...(plant && { plant }) },
            size: 4,
            each: 20,
            delay: fixedDelay(5),
            seed,
          }),
      ).filter((locks) => locks.run().waiting.length > 0).length;
    expect(countDeadlocks()).toBe(0);
    expect(countDeadlocks(uncorrected)).toBeGreaterThan(0);
  });
});
