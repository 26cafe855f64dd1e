/** Model checking of the locks in a small cluster, and the shortest counterexample for a mutant. */
import { describe, expect, it } from 'vitest';
import type { MutexAlgorithm } from '../../../../shared/algorithms/locks/config.ts';
import { lockMutants, mutateLock } from '../../../../shared/algorithms/locks/mutants.ts';
import { modelCheckLock } from '../../../../shared/simulation/model-check/locks.ts';

const bounds = { nodes: 3, entries: 1, crashes: 0, losses: 0, mostStates: 30_000 };
const noViolation = { complete: true, violation: null };

describe('every interleaving', () => {
  it.each<[MutexAlgorithm, number]>([
    ['central', 3],
    ['raymond', 3],
    ['suzuki-kasami', 3],
    ['roucairol-carvalho', 3],
    ['ricart-agrawala', 2],
    ['lamport', 2],
    ['maekawa', 2],
  ])('of %s among %i nodes satisfies mutual exclusion and no starvation', (name, nodes) =>
    expect(modelCheckLock(name, { ...bounds, nodes })).toMatchObject(noViolation),
  );

  it.each<MutexAlgorithm>(['ricart-agrawala', 'lamport', 'roucairol-carvalho'])(
    'of %s is correct if one node crashes and restarts',
    (name) => expect(modelCheckLock(name, { ...bounds, nodes: 2, crashes: 1 })).toMatchObject(noViolation),
  );
});

it('a lost message blocks a lock that assumes perfect links', () =>
  expect(modelCheckLock('ricart-agrawala', { ...bounds, nodes: 2, losses: 1 }).violation?.rule).toBe('mutex.progress'));

it.each<MutexAlgorithm>(['central', 'ricart-agrawala', 'lamport', 'roucairol-carvalho'])(
  'finds a short violation of mutual exclusion in a mutant of %s',
  (name) => {
    const [mutant] = lockMutants[name];
    const { violation } = modelCheckLock(
      name,
      { ...bounds, nodes: 2, entries: 1 },
      mutateLock(name, mutant ?? expect.fail()),
    );
    expect(violation?.rule).toBe('mutex.exclusion');
    expect(violation?.steps.length).toBeLessThan(9);
  },
);
