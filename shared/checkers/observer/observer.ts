/**
 * Detects broken assumptions. Only this file and those in `shared/checkers/observer/` map events to assumptions.
 *
 * An event breaks an assumption for an instant, or starts or ends a period in which it is broken. False suspicions,
 * lost or late messages and clock jumps are detected from what really happened, as the simulator or the node's process
 * records it, never from an algorithm's own conclusions. Otherwise, if a lock revoked a grant too early, its own wrong
 * conclusion would count as a broken assumption and hide the bug.
 *
 * - An expired lease needs a fault, a slow message, a new coordinator or settings that conflict.
 * - A skipped permission needs a false suspicion, and that needs a fault or a delay. Outside the simulator, a false
 *   suspicion always counts, because a real machine can delay heartbeats without a trace.
 * - In the simulator, a pause that a node reports needs a real pause, and a lost disk needs a `wipe`.
 */

import { clause } from '../../core/text/clause.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { AssumptionTracker } from './assumption-tracker.ts';
import { observeClocks } from './clocks.ts';
import { observeLinks } from './links.ts';
import { observeNodes } from './nodes.ts';
import { observeSections } from './sections.ts';

export class Observer extends AssumptionTracker {
  /** These handlers must receive each event before the cluster does. */
  readonly handlers: readonly EventHandlers[] = [
    observeNodes(this),
    ...observeLinks(this),
    observeClocks(this),
    observeSections(this),
  ];

  /** An earlier incarnation cannot emit events, so two processes must be using the same id. */
  handleEarlierIncarnation(event: HistoryEvent): void {
    this.recordBroken(
      event,
      'unique-ids',
      [event.node],
      clause`two processes are running as ${this.cluster.name(event.node)}`,
    );
  }
}
