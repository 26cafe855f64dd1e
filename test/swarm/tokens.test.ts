/**
 * Tokens under misfortunes: there is never more than one of an epoch, none is there twice, nobody is inside with one of the
 * same epoch as another's, and everyone enters again once it is quiet. Between epochs processes may overlap: whoever was
 * paused inside cannot know, and the ledger refuses what it writes.
 */
import { describe, expect, it } from 'vitest';
import type { MutexConfig } from '../../shared/locks/config.ts';
import type { Locks } from '../sim/mutex-harness.ts';
import { swarm } from './swarm.ts';
import { type Misfortunes, Troubled } from './token-chaos.ts';

const algorithms: readonly Partial<MutexConfig>[] = [
  { algorithm: 'token-ring' },
  { algorithm: 'suzuki-kasami' },
  { algorithm: 'raymond', tree: 'star' },
  { algorithm: 'raymond', tree: 'binary' },
  { algorithm: 'raymond', tree: 'line' },
];
const regenerated = ({ events }: Locks) => events.filter((event) => event.kind === 'mutex.regenerated');

/** Once someone has the token, from some moment on. */
function whoHolds(troubled: Troubled, atMs: number, run: (holder: number) => void): void {
  troubled.locks.at(atMs, () => {
    const [holder] = troubled.watch.holders;
    if (holder === undefined) whoHolds(troubled, atMs + 1, run);
    else run(holder);
  });
}

const troubles: Readonly<Record<string, Misfortunes>> = {
  'processes that crash and return': { crashes: 8 },
  'pauses that are taken for crashes': { pauses: 8 },
  'partitions with two leaders': { splits: 2 },
  'all of these, and lost transfers': { crashes: 5, pauses: 5, splits: 1, loss: 0.1 },
};

it('no two neighbours point at each other after one passed the token on and started anew: Raymond, seed 3669', () => {
  const { locks } = new Troubled({ algorithm: 'raymond' }, 5, 3669, 0.1).suffer({ crashes: 5, pauses: 5, splits: 1 });
  expect(new Set(locks.run(32_000).entries.flatMap(({ entered, node }) => (entered > 20_000 ? [node] : []))).size).toBe(5);
});

for (const config of algorithms) {
  describe(`${config.algorithm} ${config.tree ?? ''}`, () => {
    for (const [name, misfortunes] of Object.entries(troubles)) {
      it(`keeps one token an epoch through ${name}, and goes on afterwards`, () => {
        swarm(4, (seed) => {
          const troubled = new Troubled(config, 5, seed, misfortunes.loss).suffer(misfortunes);
          troubled.locks.run(32_000);
          const later = new Set(troubled.locks.entries.filter(({ entered }) => entered > 20_000).map(({ node }) => node));
          expect([troubled.watch.breaches, later.size]).toEqual([[], 5]);
        });
      });
    }

    it('makes exactly one new token, of the next epoch, where its holder is killed', () => {
      swarm(4, (seed) => {
        const troubled = new Troubled(config, 5, seed);
        let killedAt = Number.NaN;
        whoHolds(troubled, 2_000, (holder) => {
          killedAt = troubled.locks.now;
          troubled.crash(holder, 20_000);
        });
        const made = regenerated(troubled.locks.run(6_000)).map(({ term, at }) => [term.number, at < killedAt + 1_500] as const);
        expect(made).toEqual([
          [1, true],
          [2, true],
        ]);
        expect(troubled.watch.holders.length).toBeLessThanOrEqual(1);
      });
    });

    it('refuses the token of a holder that was given up, and was merely paused', () => {
      swarm(4, (seed) => {
        const troubled = new Troubled(config, 5, seed);
        whoHolds(troubled, 2_000, (holder) => troubled.pause(holder, 4_000));
        troubled.locks.run(12_000);
        const entered = troubled.locks.events.filter((event) => event.kind === 'mutex.entered' && event.at > 8_000);
        const epochs = new Set(entered.map((event) => (event.kind === 'mutex.entered' ? event.token?.term.number : undefined)));
        expect([troubled.watch.breaches, [...epochs]]).toEqual([[], [2]]);
      });
    });
  });
}
