/** Checks that a switch of algorithms reaches every running member, once the members can hear each other. */

import type { NodeId } from '../core/protocol.ts';
import { clause } from '../core/text/clause.ts';
import type { Duration, TrueTime } from '../core/time.ts';
import { isSameChoice } from '../runtime/node/setup.ts';
import type { Violation } from './findings.ts';
import type { InvariantChecker } from './invariant-checker.ts';
import { minSwitchTime, switchHeartbeats } from './limits.ts';
import type { Observer } from './observer/observer.ts';

const spreadsSwitch = (kind: string): boolean => kind === 'node.switch' || kind === 'heartbeat.beat';

/** `heartbeatInterval` is 0 in a cluster without heartbeats. */
export function switchAgreement(observer: Observer, heartbeatInterval: Duration): Pick<InvariantChecker, 'verdicts'> {
  const { cluster, faults } = observer;
  const findings = observer.createFindings('switch.agreement', []);
  const limit = Math.max(minSwitchTime, switchHeartbeats * heartbeatInterval);

  return {
    verdicts(at) {
      const latest = cluster.latestSwitch;
      if (latest === undefined) return [];
      const isBehind = (id: NodeId): boolean => {
        const own = cluster.switchOf(id);
        return own === undefined || !isSameChoice(own, latest);
      };
      const behind = cluster.live.filter(isBehind);
      const summary =
        behind.length === 0
          ? 'all running members run the same algorithms'
          : clause`the latest switch has not reached ${cluster.formatNames(behind)}`;
      const since = (at - limit) as TrueTime;
      // A member changes its lock only after it has left the critical section.
      if (since < cluster.setupChangedAt || behind.every((id) => cluster.inside.has(id)))
        return [findings.verdict(at, summary, [])];
      const violation: Violation = {
        kind: 'late',
        at,
        since,
        calm: 'quiet',
        unsure: faults.findDisturbance({ since, at }, cluster.ids, spreadsSwitch),
        description: summary,
        proof: [latest],
      };
      return [findings.verdict(at, '', [violation])];
    },
  };
}
