/**
 * The lock protocols alone, while nodes crash and restart at any time, and links are cut until both ends suspect each
 * other. Mutual exclusion holds, and no node starves.
 */
import { describe, expect, it } from 'vitest';
import type { MutexAlgorithm, MutexConfig } from '../../../../shared/algorithms/locks/config.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { LockCluster, light } from '../../../helpers/sim/lock-cluster.ts';
import { type LockFaults, runLockWithFaults } from '../../../helpers/swarm/lock-faults.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

const algorithms: readonly MutexAlgorithm[] = [
  'central',
  'central-lease',
  'lamport',
  'ricart-agrawala',
  'roucairol-carvalho',
  'maekawa',
];
const detectedFaults: readonly (readonly [string, LockFaults])[] = [
  ['crashes', { crashes: 12 }],
  ['cut links', { cuts: 6 }],
  ['crashes and cut links', { crashes: 8, cuts: 4 }],
  ['crashes, cut links, pauses and 20% loss', { crashes: 5, cuts: 4, pauses: 4, loss: 0.2 }],
];

/** These link faults cause no suspicion. */
const undetectedFaults: readonly (readonly [string, LockFaults])[] = [
  ['short partitions', { gaps: 4 }],
  ['5% loss', { loss: 0.05 }],
  ['5% loss and crashes', { loss: 0.05, crashes: 4 }],
];

/** Runs clusters of two, three and `maxSize` nodes in turn. */
const expectTolerated = (config: Partial<MutexConfig>, maxSize: number, faults: LockFaults, minSeeds: number) =>
  swarm(minSeeds, (seed) => {
    const size = [2, 3, maxSize][seed % 3] ?? maxSize;
    const { overlaps, waiting, entries } = runLockWithFaults(config, size, seed, faults);
    expect({ size, overlaps, waiting, finished: entries.length >= size * 30 }).toEqual({
      size,
      overlaps: 0,
      waiting: [],
      finished: true,
    });
  });

describe.each(algorithms)('%s', (algorithm) => {
  it.each(detectedFaults)('tolerates %s', (_, faults) => {
    expectTolerated({ algorithm }, 4, faults, 12);
  });
});

describe.each([...algorithms, 'token-ring', 'suzuki-kasami', 'raymond'] as const)('%s', (algorithm) => {
  it.each(undetectedFaults)('recovers from %s', (_, faults) => {
    expectTolerated({ algorithm }, 5, faults, 6);
  });
});

it('sends no token to a node before the session handshake: Suzuki and Kasami, seed 95', () => {
  expect(runLockWithFaults({ algorithm: 'suzuki-kasami' }, 5, 95, { loss: 0.05 }).entries.length).toBe(300);
});

describe.each(['central', 'central-lease'] as const)(
  'a leader that is the last to learn that it leads, under %s',
  (algorithm) => {
    const runWithLeaders = (leaders: readonly number[], seed: number): LockCluster => {
      const locks = new LockCluster({ config: { algorithm, workload: light(60, 20) }, size: 4, seed, each: 60 });
      // Requests reach the leader before it knows that it leads. It may or may not have a queue from an earlier term.
      leaders.forEach((leader, i) => {
        locks.at(1 + 1_700 * i, () => locks.lead(leader, i + 1, 60));
      });
      return locks.run(120_000);
    };

    it.each([
      ['for the first time', [4]],
      ['again, in the next terms', [4, 4, 4, 4]],
      ['in turn with others', [4, 3, 4, 2, 3]],
    ])('%s, loses no request', (_, leaders) => {
      swarm(6, (seed) => {
        const { overlaps, waiting, entries } = runWithLeaders(leaders, seed);
        expect({ overlaps, waiting, finished: entries.length >= 240 }).toEqual({
          overlaps: 0,
          waiting: [],
          finished: true,
        });
      });
    });
  },
);

describe('on a projective plane, where two quorums share a single arbiter', () => {
  it('a restarted arbiter learns which node holds the lock', () => {
    swarm(6, (seed) => {
      const { overlaps, waiting } = runLockWithFaults({ algorithm: 'maekawa', quorums: 'plane' }, 7, seed, {
        crashes: 20,
      });
      expect({ overlaps, waiting }).toEqual({ overlaps: 0, waiting: [] });
    });
  });
});

describe('unsafe settings', () => {
  const overlaps = (config: Partial<MutexConfig>, faults: LockFaults): boolean =>
    Array.from({ length: 40 }, (_, seed) => seed + 1).some(
      (seed) => runLockWithFaults(config, 4, seed, faults).overlaps > 0,
    );

  it('a false suspicion violates mutual exclusion if suspected nodes are skipped', () =>
    expect(overlaps({ algorithm: 'ricart-agrawala', onCrash: 'suspect' }, { crashes: 12, cuts: 4 })).toBe(true));

  it('a coordinator that does not wait for its predecessor violates mutual exclusion', () =>
    expect(overlaps({ algorithm: 'central', grace: milliseconds(0) }, { crashes: 12 })).toBe(true));
});

describe('a holder that crashes', () => {
  /** Node 1 enters at 2 s and crashes at 2.1 s. Node 2 then requests the lock. */
  const crashHolder = (config: Partial<MutexConfig>): LockCluster => {
    const locks = new LockCluster({ config: { workload: { ...light(1, 500), think: 'off' }, ...config }, size: 3 });
    locks.lead(3);
    locks.at(2_000, () => locks.enter(1));
    locks.at(2_100, () => locks.crash(1));
    locks.at(2_110, () => locks.enter(2));
    return locks.run(60_000);
  };

  it('blocks the others only until its lease expires, whether it is suspected or not', () => {
    const entry = crashHolder({ algorithm: 'central-lease' }).entries.find(({ node }) => node === 2);
    expect(entry?.entered).toBeLessThan(2_100 + 1_100 + 100);
  });

  it.each(['central', 'lamport', 'ricart-agrawala'] as const)('blocks the others under %s, by design', (algorithm) => {
    const locks = crashHolder({ algorithm });
    expect(locks.entries.filter((e) => e.node === 2)).toEqual([]);
    expect(locks.waiting).toEqual([2]);
    expect(locks.awaits(2)).toEqual([algorithm === 'central' ? 3 : 1]);
  });
});
