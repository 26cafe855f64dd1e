/**
 * One lease: two nodes never hold a lease from a majority at the same time, and no node acts as leader without one.
 * Safe mode (elections with majority votes) guarantees this under any fault, as long as clock drift is bounded.
 * After a switch of the mode, each node is judged by the mode that it runs.
 */

import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import { safeBully } from '../../algorithms/elections/safe-bully/descriptor.ts';
import { messageNameOf } from '../../core/message-names.ts';
import type { NodeId } from '../../core/protocol.ts';
import { clause } from '../../core/text/clause.ts';
import { formatTimes } from '../../core/text/plural.ts';
import { later, microseconds, type TrueTime } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { Violation } from '../findings.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer/observer.ts';
import { pastViolations } from '../verdict.ts';
import { commandTermOf, isCommandKind } from './terms.ts';

type Lease = EventOf<'election.lease'>;

export function oneLease(observer: Observer, configured: ElectionConfig): InvariantChecker {
  const { cluster } = observer;
  const findings = observer.createFindings('election.one-lease', safeBully.safety);
  const leases = new Map<NodeId, Lease>();
  let count = 0;
  let overlap: Violation | undefined;
  const isSafe = (node?: NodeId): boolean => cluster.electionConfig(configured, node).mode === 'safe';
  const end = ({ node }: HistoryEvent): boolean => leases.delete(node);
  const listHeld = (at: TrueTime): readonly Lease[] =>
    [...leases.values()].filter((lease) => endOf(lease) > at && cluster.up.has(lease.node));
  /** The holder measures its lease on its own clock, which may run slow by up to the maximum drift. */
  const latestEndOf = ({ trueUs, lasts }: Lease): TrueTime =>
    later(trueUs, microseconds(lasts / (1 - (observer.limits.drift ?? 0) / 1e6)));
  return {
    on: {
      'node.started': end,
      'election.stepped-down': end,
      'node.switched': (event) => event.mode !== 'safe' && end(event),
      'election.lease': (event) => {
        count += 1;
        leases.set(event.node, event);
        for (const other of listHeld(event.trueUs)) {
          if (other.node === event.node) continue;
          const description = clause`${cluster.formatLeader(other)} and ${cluster.formatLeader(event)} both hold a lease`;
          overlap = { kind: 'conflict', at: event.trueUs, since: other.trueUs, description, proof: [other, event] };
          findings.record(overlap);
        }
      },
      readsMessage: isCommandKind,
      'message.sent': (event) => {
        const term = commandTermOf(event.message);
        if (term?.node !== event.node || cluster.members.size === 1) return;
        const lease = leases.get(event.node);
        if ((lease === undefined || latestEndOf(lease) < event.trueUs) && isSafe(event.node))
          findings.recordEvent(
            event,
            'no-permission',
            clause`${cluster.formatLeader({ node: event.node, term })} sent ${messageNameOf(event.message.kind)} without a lease`,
            {
              after: lease,
            },
          );
      },
    },
    verdicts(at) {
      const holders = listHeld(at);
      const found = findings.verdicts(
        at,
        count,
        `a lease was granted or renewed ${formatTimes(count)}${findings.ifNoViolation(', and only one node held a lease at a time')}`,
        overlap !== undefined && holders.length > 1 ? [overlap] : undefined,
      );
      return isSafe() || holders.length > 1 ? found : pastViolations(found, 'bully, safe');
    },
  };
}

const endOf = ({ trueUs, lasts }: Lease): TrueTime => later(trueUs, lasts);
