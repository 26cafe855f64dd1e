/** The token algorithms without faults: mutual exclusion, the message costs given in the papers, and bounded bypass. */
import { describe, expect, it } from 'vitest';
import type { MutexConfig, Workload } from '../../../../shared/algorithms/locks/config.ts';
import { lockMutants, mutateLock } from '../../../../shared/algorithms/locks/mutants.ts';
import { microseconds } from '../../../../shared/core/time.ts';
import { LockCluster, light, onDemand, saturated } from '../../../helpers/sim/lock-cluster.ts';
import { amount } from '../../../helpers/swarm/swarm.ts';

/** Delays are uniform from 5 to 25 ms, and messages overtake each other. */
function run(
  config: Partial<MutexConfig>,
  size: number,
  workload: Workload,
  { each = 200, seed = 1, forMs = 1e7 } = {},
): LockCluster {
  const locks = new LockCluster({
    config: { ...config, workload },
    size,
    seed,
    fifo: false,
    ...(each > 0 ? { each } : {}),
  });
  locks.lead(size);
  return locks.run(forMs);
}

/** A load so light that two nodes almost never wait at the same time. */
const rareRequests = light(20_000);

/** The mean over several seeds. */
function mean(seeds: number, costs: (seed: number) => number): number {
  return Array.from({ length: seeds }, (_, i) => costs(i + 1)).reduce((a, b) => a + b, 0) / seeds;
}

const expectNear = (found: number, expected: number): void => {
  expect(found).toBeGreaterThan(expected * 0.97);
  expect(found).toBeLessThan(expected * 1.03);
};

const algorithms: readonly Partial<MutexConfig>[] = [
  { algorithm: 'token-ring' },
  { algorithm: 'suzuki-kasami' },
  { algorithm: 'raymond', tree: 'star' },
  { algorithm: 'raymond', tree: 'binary' },
  { algorithm: 'raymond', tree: 'line' },
];

describe('thousands of entries', () => {
  const entries = amount(1_000, 10_000);

  for (const config of algorithms) {
    it(`do not overlap: ${config.algorithm} ${config.tree ?? ''}`, () => {
      const locks = run(config, 5, saturated(2), { each: 0, forMs: 34 * entries });
      expect(locks.entries.length).toBeGreaterThan(entries);
      expect(locks.overlaps).toBe(0);
      expect(locks.events.filter(({ kind }) => kind === 'mutex.regenerated')).toHaveLength(1);
    });
  }
});

describe('the token ring', () => {
  it('costs one message an entry under saturation', () => {
    for (const size of [4, 9])
      expectNear(run({ algorithm: 'token-ring' }, size, saturated(), { each: 0, forMs: 30_000 }).perEntry, 1);
  });

  it('costs n messages a lap when idle', () => {
    const pause = 20;
    const locks = new LockCluster({
      config: { algorithm: 'token-ring', workload: onDemand() },
      size: 9,
      delay: () => 5,
    });
    locks.lead(9);
    locks.run(10);
    const before = locks.messages;
    locks.run(10 + 4 * 9 * (5 + pause));
    expect(locks.messages - before).toBe(4 * 9);
  });
});

describe("Suzuki and Kasami's lock", () => {
  it('costs nothing or n messages an entry', () => {
    for (const size of [4, 9]) {
      const locks = run({ algorithm: 'suzuki-kasami' }, size, onDemand(), { each: 0 });
      // The nodes enter one after another, each twice in a row.
      const costs = Array.from({ length: 40 }, (_, i) => {
        const before = locks.messages;
        locks.enter(1 + ((Math.floor(i / 2) * 5) % size));
        locks.run();
        return locks.messages - before;
      });
      expect(costs).toEqual(costs.map((_, i) => (i % 2 === 0 ? size : 0)));
    }
  });

  it('has the expected mean cost', () => {
    const cost = (size: number, workload: Workload, forMs: number) =>
      mean(4, (seed) => run({ algorithm: 'suzuki-kasami' }, size, workload, { seed, each: 0, forMs }).perEntry);
    // One request in n comes from the node that already has the token.
    expectNear(cost(4, rareRequests, 4e6), 3);
    expectNear(cost(9, rareRequests, 4e6), 8);
    expectNear(cost(4, saturated(), 3e4), 3.99);
    expectNear(cost(9, saturated(), 3e4), 9);
  });

  it('bypasses no node more than n - 1 times', () => {
    // The first second is skipped: until all nodes know of the first token, some request it later than others.
    for (const size of [4, 9])
      expect(
        maxBypass(run({ algorithm: 'suzuki-kasami' }, size, saturated(1), { each: 0, forMs: 60_000 }), 1_000),
      ).toBeLessThan(size);
  });

  it('starves a node with the mutant that serves the last request first', () => {
    const plant = mutateLock(
      'suzuki-kasami',
      lockMutants['suzuki-kasami'].find(({ name }) => name === 'serves-the-last-first') ?? expect.fail(),
    );
    const locks = new LockCluster({
      config: { algorithm: 'suzuki-kasami', workload: saturated(40), plant },
      size: 9,
      seed: 1,
    });
    locks.lead(9);
    expect(maxBypass(locks.run(60_000))).toBeGreaterThan(100);
  });
});

describe("Raymond's lock", () => {
  const cost = (size: number, tree: MutexConfig['tree'], workload: Workload, forMs = 1e7) =>
    mean(
      4,
      (seed) =>
        run({ algorithm: 'raymond', tree }, size, workload, { seed, forMs, each: forMs < 1e7 ? 0 : 200 }).perEntry,
    );

  it('has the expected cost under light load', () => {
    // Twice the mean distance between two nodes: 9/4, 256/81, 128/27 and 160/27.
    expectNear(cost(4, 'star', rareRequests, 4e6), 2.25);
    expectNear(cost(9, 'star', rareRequests, 4e6), 3.16);
    expectNear(cost(9, 'binary', rareRequests, 4e6), 4.74);
    expectNear(cost(9, 'line', rareRequests, 4e6), 5.93);
  });

  /**
   * If a critical section is shorter than the variation of the delays, a node sometimes enters again before another
   * request arrives.
   */
  it('has the expected cost under saturation', () => {
    const short: Workload = { think: 'saturated', shortest: microseconds(10_000), longest: microseconds(10_000) };
    expectNear(cost(4, 'star', short), 2.66);
    expectNear(cost(9, 'star', short), 3.11);
    expectNear(cost(9, 'binary', short), 3.21);
    expectNear(cost(9, 'line', short), 3.25);
  });

  it('costs each leaf of a star four messages, and the centre none, if critical sections are longer than the variation of the delays', () => {
    expectNear(cost(4, 'star', saturated(20)), 3);
    expectNear(cost(9, 'star', saturated(20)), 32 / 9);
  });

  it('costs at most twice the diameter an entry', () => {
    for (const [tree, diameter] of [
      ['star', 2],
      ['binary', 5],
      ['line', 8],
    ] as const) {
      const locks = run({ algorithm: 'raymond', tree }, 9, onDemand(), { each: 0 });
      for (let i = 0; i < 80; i++) {
        const before = locks.messages;
        locks.enter(1 + ((i * i * 5) % 9));
        locks.run();
        expect(locks.messages - before).toBeLessThanOrEqual(2 * diameter);
      }
    }
  });
});

/**
 * The largest number of entries by others while one node waits, counted from when all nodes know its request. Includes
 * nodes that still wait.
 */
function maxBypass({ entries, sites, now }: LockCluster, settled = 0): number {
  const known = 25;
  const waiting = [...sites.values()].flatMap(({ id, wanting }) =>
    wanting === undefined ? [] : [{ node: id as number, ...wanting, entered: now }],
  );
  const bypasses = [...entries, ...waiting]
    .filter(({ requested }) => requested > settled)
    .map(
      (own) =>
        entries.filter(
          ({ node, entered }) => node !== own.node && entered > own.requested + known && entered < own.entered,
        ).length,
    );
  return Math.max(...bypasses);
}
