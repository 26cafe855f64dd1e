/**
 * A member's mutual exclusion status for `/state`: its phase, the nodes that it waits for, and its number of entries.
 */
import type { MutexAlgorithm, MutexConfig } from '../../../shared/algorithms/locks/config.ts';
import { formatToken } from '../../../shared/core/protocol.ts';
import type { State } from '../../../shared/runtime/node/node.ts';
import { mutexConfigOf } from '../../../shared/runtime/tuning.ts';
import { awaitedBy } from '../../../shared/runtime/view.ts';

export interface MutexStatus {
  readonly algorithm: MutexAlgorithm;
  readonly state: 'idle' | 'wanted' | 'held';
  /** Entries into the critical section in this incarnation. */
  readonly entries: number;
  readonly waitingFor: readonly string[];
  /** The current fencing token; `null` outside the critical section, or if the algorithm issues none. */
  readonly token: string | null;
}

export class MutexTracker {
  readonly #awaitedBy: ReturnType<typeof awaitedBy>;
  #entries = 0;

  constructor(config: MutexConfig = mutexConfigOf({})) {
    this.#awaitedBy = awaitedBy(config);
  }

  observe({ kind }: { readonly kind: string }): void {
    if (kind === 'mutex.entered') this.#entries += 1;
  }

  /** Returns `null` for a node that runs no mutual exclusion algorithm. */
  status(state: State, nameOf: (id: number) => string): MutexStatus | null {
    if (state.role !== 'member' || state.mutex === undefined || state.setup.mutex === null) return null;
    const { contender, section } = state.mutex;
    return {
      algorithm: state.setup.mutex,
      state: contender.phase,
      entries: this.#entries,
      waitingFor: this.#awaitedBy(state).map(nameOf),
      token: section?.token == null ? null : formatToken(section.token),
    };
  }
}
