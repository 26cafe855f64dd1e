import type { MutexAlgorithm, MutexConfig } from '../../../shared/algorithms/locks/config.ts';
import { locks as descriptors } from '../../../shared/algorithms/locks/index.ts';
import { type MutexProtocol, mutex } from '../../../shared/algorithms/locks/mutex-protocol.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import type { State } from '../../../shared/runtime/node/node.ts';

/**
 * Returns a function that lists the nodes whose replies a node still needs to enter the critical section. The lock
 * algorithm computes the list.
 */
export function awaitedBy(config: MutexConfig): (state: State) => readonly NodeId[] {
  // One protocol per algorithm, because the algorithm can be switched at run time.
  const locks = new Map<MutexAlgorithm, MutexProtocol>();
  return (state) => {
    if (
      state.role !== 'member' ||
      state.mutex === undefined ||
      state.setup.mutex === null ||
      state.setup.mutex === 'program'
    )
      return [];
    const algorithm = state.setup.mutex;
    const lock = locks.get(algorithm) ?? mutex({ ...config, algorithm });
    locks.set(algorithm, lock);
    const { basis, topology } = descriptors[algorithm];
    // A node on a ring asks nobody, and a coordinator does not wait for itself.
    if (topology === 'ring') return [];
    const { self } = state.mutex.contender.member;
    return lock.waitingFor(state.mutex).filter((id) => id !== self || basis !== 'coordinator');
  };
}
