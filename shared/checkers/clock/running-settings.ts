/** Follows the switches that change the period of the clock algorithms, or stop them. */

import type { NodeId } from '../../core/protocol.ts';
import { type Duration, longest, none } from '../../core/time.ts';
import { isStopped, type SyncMethod } from '../../runtime/node/setup.ts';
import type { EventHandlers } from '../invariant-checker.ts';

export class RunningSettings {
  /** The latest switch of each running member. */
  readonly #methods = new Map<NodeId, SyncMethod>();
  /** The longest period that a running member has switched to, if any has. */
  period: Duration | undefined;
  /** The longest period that any member has ever switched to. */
  longestPeriod: Duration = none;
  /** Whether any running member has stopped synchronising. */
  isStopped = false;

  /** These must receive each event before the checkers do. */
  readonly on: EventHandlers = {
    'node.switched': (event, node) => this.#update(node, event),
    'node.started': ({ node }) => this.#update(node, undefined),
    'node.stopped': ({ node }) => this.#update(node, undefined),
  };

  periodOf(node: NodeId): Duration | undefined {
    return this.#methods.get(node)?.period;
  }

  #update(node: NodeId, method: SyncMethod | undefined): void {
    if (method === undefined) this.#methods.delete(node);
    else this.#methods.set(node, method);
    const methods = [...this.#methods.values()];
    const periods = methods.flatMap(({ period }) => period ?? []);
    this.period = periods.length === 0 ? undefined : longest(...periods);
    this.longestPeriod = longest(this.longestPeriod, ...periods);
    this.isStopped = methods.some(isStopped);
  }
}
