/** Who waits for what in a run. The console gives the same answer for a live cluster. */
import type { MutexAlgorithm } from '../../../shared/algorithms/locks/config.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import { formatAll } from '../../../shared/core/text/plural.ts';
import { describeFaults, describeWaiting, explainWaits, type Waits } from '../../../shared/monitor/frames/waits.ts';
import { isAboutLock, LockFacts } from '../../../shared/monitor/lock/facts.ts';
import { findWaits } from '../../../shared/monitor/lock/find-waits.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import { mutexConfigOf } from '../../../shared/runtime/tuning.ts';
import { checkedClusterOf, type RunStart } from '../../../shared/simulation/scenario/scenario.ts';
import type { AppliedFaults } from './applied-faults.ts';

const noWaits: Waits = { waits: [], otherWaits: [], obstacle: null, tokenAt: null, absent: [], linkFaults: [] };

export class RunWaits {
  readonly #facts: LockFacts;
  readonly #faults: AppliedFaults;
  readonly #nameOf: (id: NodeId) => string;
  readonly #firstAlgorithm: MutexAlgorithm | null;
  /** The last switch of each node's present process. */
  readonly #switches = new Map<NodeId, EventOf<'node.switched'>>();
  #hasLostMessage = false;

  /** `faults` must get each event first. */
  constructor(run: RunStart, faults: AppliedFaults, nameOf: (id: NodeId) => string) {
    const { mutex, election } = checkedClusterOf(run);
    const members = run.scenario.nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
    this.#facts = new LockFacts(members, { mutex: mutex ?? mutexConfigOf({}), election, faults: run.scenario });
    this.#faults = faults;
    this.#nameOf = nameOf;
    this.#firstAlgorithm = mutex?.algorithm ?? null;
  }

  observe(event: HistoryEvent): void {
    this.#hasLostMessage ||= event.kind === 'message.dropped';
    if (!isAboutLock(event)) return;
    this.#facts.addEvent(event);
    if (event.kind === 'node.switched') this.#switches.set(event.node, event);
    else if (event.kind === 'node.started') this.#switches.delete(event.node);
  }

  /** `atUs` must not be before the last event. `isOver`: that instant has no more events. */
  at(atUs: number, isOver = false): Waits {
    const { stateOf, linkFaults: planned } = this.#faults.at(atUs, isOver);
    // A leader may crash before any other node has learnt of its switch.
    const [newest] = [...this.#switches.values()]
      .filter(({ node }) => stateOf(node) === 'running')
      .sort((a, b) => b.number - a.number);
    const algorithm = newest === undefined ? this.#firstAlgorithm : newest.mutex;
    if (algorithm === null) return noWaits;
    const linkFaults = [...this.#facts.linkFaults.at(atUs), ...planned];
    return findWaits(this.#facts, { atUs, algorithm, linkFaults, stateOf, nameOf: this.#nameOf });
  }

  /** Who still waits at the end of the run. Empty if nobody does, and for the usual queue of a healthy cluster. */
  explainEnd(atUs: number): string {
    const waits = this.at(atUs, true);
    if (waits.obstacle !== null) return explainWaits(waits).join(' ');
    const members = [...this.#facts.members.values()].filter(({ isDown }) => !isDown);
    const waiting = members.some(({ phase }) => phase === 'wanted') ? describeWaiting(waits) : '';
    const faults = describeFaults(waits);
    if (waiting === '' || (faults === '' && !this.#hasLostMessage)) return '';
    const holders = members.filter(({ phase }) => phase === 'held').map(({ id }) => this.#nameOf(id));
    const inside = holders.length === 0 ? '' : `${formatAll(holders)} ${holders.length === 1 ? 'is' : 'are'} inside.`;
    return [inside, waiting, faults].filter((part) => part !== '').join(' ');
  }
}
