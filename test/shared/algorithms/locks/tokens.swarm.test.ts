/**
 * Token algorithms under faults. Each epoch has at most one token, no transfer is accepted twice, and no two nodes are
 * in the critical section with the same epoch. Every node enters again after the faults end. Critical sections of
 * different epochs may overlap: a node that was paused inside cannot know of the new epoch, and the ledger refuses its
 * write.
 */
import { describe, expect, it } from 'vitest';
import type { MutexConfig } from '../../../../shared/algorithms/locks/config.ts';
import type { LockCluster } from '../../../helpers/sim/lock-cluster.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';
import { TokenCluster, type TokenFaults } from '../../../helpers/swarm/token-cluster.ts';

const algorithms: readonly Partial<MutexConfig>[] = [
  { algorithm: 'token-ring' },
  { algorithm: 'suzuki-kasami' },
  { algorithm: 'raymond', tree: 'star' },
  { algorithm: 'raymond', tree: 'binary' },
  { algorithm: 'raymond', tree: 'line' },
];
const regenerated = ({ events }: LockCluster) => events.filter((event) => event.kind === 'mutex.regenerated');

/** Calls `run` at the first time from `atMs` on at which a node has the token. */
function whenTokenHeld(cluster: TokenCluster, atMs: number, run: (holder: number) => void): void {
  cluster.locks.at(atMs, () => {
    const [holder] = cluster.watch.holders;
    if (holder === undefined) whenTokenHeld(cluster, atMs + 1, run);
    else run(holder);
  });
}

const faultMixes: Readonly<Record<string, TokenFaults>> = {
  'crashes and restarts': { crashes: 8 },
  'pauses that cause false suspicions': { pauses: 8 },
  'partitions with two leaders': { splits: 2 },
  'all of these, and lost transfers': { crashes: 5, pauses: 5, splits: 1, loss: 0.1 },
};

it('no two neighbours point at each other after one passed the token on and restarted: Raymond, seed 3669', () => {
  const { locks } = new TokenCluster({ algorithm: 'raymond' }, 5, 3669, 0.1).injectFaults({
    crashes: 5,
    pauses: 5,
    splits: 1,
  });
  expect(new Set(locks.run(32_000).entries.flatMap(({ entered, node }) => (entered > 20_000 ? [node] : []))).size).toBe(
    5,
  );
});

for (const config of algorithms) {
  describe(`${config.algorithm} ${config.tree ?? ''}`, () => {
    for (const [name, faults] of Object.entries(faultMixes)) {
      it(`keeps one token per epoch under ${name}, and makes progress afterwards`, () => {
        swarm(4, (seed) => {
          const cluster = new TokenCluster(config, 5, seed, faults.loss).injectFaults(faults);
          cluster.locks.run(32_000);
          const later = new Set(
            cluster.locks.entries.filter(({ entered }) => entered > 20_000).map(({ node }) => node),
          );
          expect([cluster.watch.violations, later.size]).toEqual([[], 5]);
        });
      });
    }

    it('makes exactly one new token, of the next epoch, if its holder is killed', () => {
      swarm(4, (seed) => {
        const cluster = new TokenCluster(config, 5, seed);
        let killedAt = Number.NaN;
        whenTokenHeld(cluster, 2_000, (holder) => {
          killedAt = cluster.locks.now;
          cluster.crash(holder, 20_000);
        });
        const made = regenerated(cluster.locks.run(6_000)).map(
          ({ term, at }) => [term.number, at < killedAt + 1_500] as const,
        );
        expect(made).toEqual([
          [1, true],
          [2, true],
        ]);
        expect(cluster.watch.holders.length).toBeLessThanOrEqual(1);
      });
    });

    it('refuses the token of a holder that was presumed crashed but was only paused', () => {
      swarm(4, (seed) => {
        const cluster = new TokenCluster(config, 5, seed);
        whenTokenHeld(cluster, 2_000, (holder) => cluster.pause(holder, 4_000));
        cluster.locks.run(12_000);
        const entered = cluster.locks.events.filter((event) => event.kind === 'mutex.entered' && event.at > 8_000);
        const epochs = new Set(
          entered.map((event) => (event.kind === 'mutex.entered' ? event.token?.term.number : undefined)),
        );
        expect([cluster.watch.violations, [...epochs]]).toEqual([[], [2]]);
      });
    });
  });
}
