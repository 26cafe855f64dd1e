/** Updates the mutual exclusion metrics: this node's lock state, and its number of entries under each algorithm. */
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { mutexStates } from '../../../shared/runtime/metrics/metrics.ts';
import type { Meters } from '../../common/metrics.ts';

type MutexState = (typeof mutexStates)[number];

export class MutexMeter {
  readonly #meters: Pick<Meters, 'add' | 'set'>;
  /** Empty if the node runs no mutual exclusion algorithm. */
  #algorithm: string;
  /**
   * The number of the switch that selected the lock. The number alone does not identify the lock: during a partition,
   * two leaders can give the same number to different locks.
   */
  #generation = 0;

  constructor(running: readonly string[], meters: Pick<Meters, 'add' | 'set'>) {
    this.#algorithm = running.join();
    this.#meters = meters;
    this.#setState('idle');
  }

  /**
   * Handles a switch. If the lock changes, a waiting node must request again, so its state is reset. Otherwise the node
   * keeps waiting.
   */
  switchTo(running: readonly string[], generation: number): void {
    const algorithm = running.join();
    if (algorithm === this.#algorithm && generation === this.#generation) return;
    this.#algorithm = algorithm;
    this.#generation = generation;
    this.#setState('idle');
  }

  observe({ kind }: Pick<HistoryEvent, 'kind'>): void {
    switch (kind) {
      case 'mutex.requested':
        this.#setState('wanted');
        break;
      case 'mutex.entered':
        this.#setState('held');
        this.#meters.add({ metric: 'lockstep_mutex_entries_total', labels: { algorithm: this.#algorithm }, value: 1 });
        break;
      case 'mutex.exited':
        this.#setState('idle');
        break;
    }
  }

  #setState(current: MutexState): void {
    for (const state of mutexStates) this.#meters.set('lockstep_mutex_state', { state }, state === current ? 1 : 0);
  }
}
