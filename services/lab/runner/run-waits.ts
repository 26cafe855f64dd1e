/** Who waits for what in a run, from its history alone. The console gives the same answer for a live cluster. */
import type { MutexAlgorithm } from '../../../shared/algorithms/locks/config.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import type { Waits } from '../../../shared/monitor/frames/waits.ts';
import { isAboutLock, LockFacts } from '../../../shared/monitor/lock/facts.ts';
import { findWaits } from '../../../shared/monitor/lock/find-waits.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { mutexConfigOf } from '../../../shared/runtime/tuning.ts';
import { checkedClusterOf, type RunStart } from '../../../shared/simulation/scenario/scenario.ts';

export class RunWaits {
  readonly #facts: LockFacts;
  readonly #nameOf: (id: NodeId) => string;
  /** A member that is down from the start has no event. */
  readonly #seen = new Set<NodeId>();
  #algorithm: MutexAlgorithm | null;
  #setupNumber = 0;

  constructor(run: RunStart, nameOf: (id: NodeId) => string) {
    const { mutex } = checkedClusterOf(run);
    const members = run.scenario.nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
    this.#facts = new LockFacts(members, mutex ?? mutexConfigOf({}));
    this.#nameOf = nameOf;
    this.#algorithm = mutex?.algorithm ?? null;
  }

  observe(event: HistoryEvent): void {
    if (!isAboutLock(event)) return;
    this.#seen.add(event.node);
    this.#facts.addEvent(event);
    if (event.kind !== 'node.switched' || event.number < this.#setupNumber) return;
    this.#setupNumber = event.number;
    this.#algorithm = event.mutex;
  }

  /** `atUs` must not be before the last event. */
  at(atUs: number): Waits {
    const algorithm = this.#algorithm;
    if (algorithm === null) return { waits: [], obstacle: null, tokenAt: null };
    const isUp = (id: NodeId): boolean => this.#seen.has(id) && this.#facts.members.get(id)?.isDown === false;
    const stateOf = (id: NodeId): 'running' | 'down' => (isUp(id) ? 'running' : 'down');
    return findWaits(this.#facts, { atUs, algorithm, stateOf, nameOf: this.#nameOf });
  }
}
