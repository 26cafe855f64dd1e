/** Every interleaving of a small cluster under the papers of the locks, and the shortest way to each planted bug. */
import { describe, expect, it } from 'vitest';
import type { MutexAlgorithm } from '../../../../shared/locks/config.ts';
import { lockMutants, mutateLock } from '../../../../shared/locks/mutants.ts';
import { modelCheckLock } from '../../../../shared/model-check/locks.ts';

const bounds = { nodes: 3, entries: 1, crashes: 0, losses: 0, mostStates: 30_000 };
const sound = { complete: true, violation: null };

describe('every interleaving', () => {
  it.each<[MutexAlgorithm, number]>([
    ['central', 3],
    ['raymond', 3],
    ['suzuki-kasami', 3],
    ['roucairol-carvalho', 3],
    ['ricart-agrawala', 2],
    ['lamport', 2],
    ['maekawa', 2],
  ])('of %s among %i lets in one at a time, and everybody in the end', (name, nodes) =>
    expect(modelCheckLock(name, { ...bounds, nodes })).toMatchObject(sound),
  );

  it.each<MutexAlgorithm>(['ricart-agrawala', 'lamport', 'roucairol-carvalho'])('of %s is sound where one crashes and starts anew', (name) =>
    expect(modelCheckLock(name, { ...bounds, nodes: 2, crashes: 1 })).toMatchObject(sound),
  );
});

it('a lost message stops a lock that was written for perfect links', () =>
  expect(modelCheckLock('ricart-agrawala', { ...bounds, nodes: 2, losses: 1 }).violation?.rule).toBe('mutex.progress'));

it.each<MutexAlgorithm>(['central', 'ricart-agrawala', 'lamport', 'roucairol-carvalho'])(
  'finds the shortest way to two inside, planted into %s',
  (name) => {
    const [bug] = lockMutants[name];
    const { violation } = modelCheckLock(name, { ...bounds, nodes: 2, entries: 1 }, mutateLock(name, bug ?? expect.fail()));
    expect(violation?.rule).toBe('mutex.exclusion');
    expect(violation?.steps.length).toBeLessThan(9);
  },
);
