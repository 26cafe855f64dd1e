/**
 * Finds the elections between two consoles. The live checks begin only where no event of any node is missing, which is
 * often when the console starts. So a checker of its own gets the outline and what the nodes still have.
 */

import type { RecentElection } from '../../checkers/election/tracker.ts';
import { type CheckedCluster, RunChecker } from '../../checkers/run-checker.ts';
import type { TrueTime } from '../../core/time.ts';
import { initialClusterState, nextClusterState } from '../../runtime/cluster-state.ts';
import { type EventBody, type HistoryEvent, isNote } from '../../runtime/history.ts';
import type { JournalNode } from '../journal/recent-past.ts';

export type ElectionSettings = Pick<CheckedCluster, 'election' | 'faults'>;

export class MissedElections {
  /** It has found the elections that began by this time. */
  untilUs = 0;
  readonly #nodes: readonly JournalNode[];
  /** `undefined` once the live checker has taken over. */
  #checker: RunChecker | undefined;
  #state = initialClusterState;

  constructor(nodes: readonly JournalNode[], { election, faults }: ElectionSettings) {
    this.#nodes = nodes;
    this.#checker = new RunChecker({ election, faults, hasJournal: true, isFromConsole: true });
  }

  observe(event: HistoryEvent): void {
    const checker = this.#checker;
    if (checker === undefined) return;
    const wasUp = this.#state.up.has(event.node);
    this.#state = nextClusterState(this.#state, event);
    const isUp = this.#state.up.has(event.node);
    const trueUs = Math.max(event.trueUs, checker.now);
    const infer = (body: EventBody): void => checker.observe({ ...event, trueUs, seq: 0, ...body } as HistoryEvent);
    const { name, role } = this.#nodes.find(({ id }) => id === event.node) as JournalNode;
    if (isUp && !wasUp && event.kind !== 'node.started') infer({ kind: 'node.started', name, role });
    if (isNote(event.kind)) {
      if (wasUp && !isUp) infer({ kind: 'node.stopped', how: 'crashed' });
    } else if (isUp || wasUp) checker.observe({ ...event, trueUs } as HistoryEvent);
  }

  /** Returns the elections for the journal. The `live` ones count from the first moment at which none is running. */
  take(atUs: number, live: readonly RecentElection[], beganUs: number): readonly RecentElection[] {
    if (this.#checker === undefined) return live.filter(({ began }) => began > this.untilUs);
    const own = this.#checker.elections?.takeRecent(atUs as TrueTime) ?? [];
    this.untilUs = atUs;
    if (atUs >= beganUs && own.every(({ isOver }) => isOver)) this.#checker = undefined;
    return own;
  }
}
