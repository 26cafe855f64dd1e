/** Follows the switches that change the period of the clock algorithms, or stop them. */

import { type Duration, longest, none } from '../../core/time.ts';
import type { ClusterState } from '../../runtime/cluster-state.ts';
import { isStopped } from '../../runtime/node/setup.ts';
import type { Cluster } from '../cluster.ts';
import type { EventHandlers } from '../invariant-checker.ts';

export class RunningSettings {
  /** The longest period that a running member has switched to, if any has. */
  period: Duration | undefined;
  /** The longest period that any member has ever switched to. */
  longestPeriod: Duration = none;
  /** Whether any running member has stopped synchronising. */
  isStopped = false;

  /** These must receive each event before the checkers do. */
  readonly on: EventHandlers;

  constructor(cluster: Cluster) {
    this.on = { compareState: () => cluster.next.processes !== cluster.state.processes && this.#update(cluster.next) };
  }

  #update({ up, processes }: ClusterState): void {
    const methods = [...up.keys()].flatMap((node) => processes.get(node)?.switched ?? []);
    const periods = methods.flatMap(({ period }) => period ?? []);
    this.period = periods.length === 0 ? undefined : longest(...periods);
    this.longestPeriod = longest(this.longestPeriod, ...periods);
    this.isStopped = methods.some(isStopped);
  }
}
