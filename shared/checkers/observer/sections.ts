/**
 * Detects broken assumptions about critical sections: expired leases, skipped permissions, late writes, and a ledger
 * that lost its state. A bug in the lock or the ledger looks the same, so each of these needs a cause outside them.
 */

import { isLease, locks } from '../../algorithms/locks/index.ts';
import { kindFor } from '../../core/descriptor.ts';
import { compareTerms, type NodeId } from '../../core/protocol.ts';
import { amount, clause } from '../../core/text/clause.ts';
import { later, type TrueTime } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import { forever, type Reason } from '../broken-assumptions.ts';
import type { Period } from '../faults.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { maxShareOfLease } from '../limits.ts';
import type { AssumptionTracker } from './assumption-tracker.ts';

const renewalKinds = new Set(Object.values(locks).map((descriptor) => kindFor(descriptor, 'renewal')));

export function observeSections(tracker: AssumptionTracker): EventHandlers {
  const { cluster, faults, calm, brokenAssumptions } = tracker;
  const { lease, isNeeded = () => true } = tracker.limits;
  /** For each node, when its lease expires at the coordinator, however late the grant arrives. */
  const leases = new Map<NodeId, TrueTime>();
  /** For each node with a lease, the longest time that a grant or renewal took, and when the one in transit was sent. */
  const transits = new Map<NodeId, { slowest: number; sentAt: TrueTime | undefined }>();
  /** The nodes that have entered their current critical section without the permission of a running peer. */
  const hasSkipped = new Set<NodeId>();
  /** The ledgers that have persisted a write. */
  const written = new Set<NodeId>();
  /**
   * Each node's last critical section that ended without a reply from the ledger. Its write may still be in transit.
   */
  const abandoned = new Map<NodeId, EventOf<'mutex.entered' | 'mutex.unwritten'>>();

  function recordLease(to: NodeId, at: TrueTime): void {
    if (lease !== undefined) leases.set(to, later(at, lease));
  }

  /** A fault that can have held up a message among these nodes. */
  const findDelayingFault = (period: Period, nodes: readonly NodeId[]) =>
    faults.findDisturbance(period, nodes, isNeeded) ?? faults.findLoss(period);

  function trackTransit(event: EventOf<'message.sent' | 'message.received'>): void {
    const isSent = event.kind === 'message.sent';
    const isGrant = isLease(event.message.kind);
    const sender = isSent ? event.node : event.from;
    const receiver = isSent ? event.to : event.node;
    const holder = isGrant ? receiver : sender;
    const slowest = Math.max(transits.get(holder)?.slowest ?? 0, isSent ? 0 : event.delayUs);
    transits.set(holder, { slowest, sentAt: isSent ? event.trueUs : undefined });
    if (isSent && isGrant) recordLease(holder, event.trueUs);
  }

  /** Why the holder could not renew its lease, if that is known. Undefined if nothing kept it from that. */
  function explainExpiry(
    holder: NodeId,
    coordinators: readonly NodeId[],
    period: Period,
  ): { readonly reason?: Reason; readonly dependsOn?: readonly NodeId[] } | undefined {
    const nodes = [holder, ...coordinators];
    const fault = faults.findCut(period, [holder], coordinators) ?? findDelayingFault(period, nodes);
    if (fault !== undefined) return { reason: fault, dependsOn: nodes };
    // A lease cannot be renewed without a leader, or in a later term. A fault of any member can lead to that.
    const change = brokenAssumptions.findExplanation(['accurate-detector', 'stable-leader'], {
      ...period,
      about: nodes,
    });
    if (change !== undefined) return { reason: change };
    if (calm.conflictsAt('quiet').length > 0) return {};
    const { slowest = 0, sentAt = period.at } = transits.get(holder) ?? {};
    const delay = Math.max(slowest, period.at - sentAt);
    if (lease !== undefined && delay > maxShareOfLease * lease)
      return { reason: { description: clause`a grant or renewal was in transit for ${amount(delay)}` } };
    return faults.isComplete ? undefined : {};
  }

  /** A node cannot be forced to exit, so another may enter while the first is still inside with an expired lease. */
  function handleEntry({ node, trueUs: at, token }: EventOf<'mutex.entered'>): void {
    for (const entered of cluster.inside.values()) {
      const from = leases.get(entered.node);
      if (entered.node === node || lease === undefined || from === undefined || from > at) continue;
      const coordinators = [entered.token?.term.node ?? node, token?.term.node ?? node];
      // The last grant may have come too late, because the one before it was renewed too late.
      const why = explainExpiry(entered.node, coordinators, { since: (from - 2 * lease) as TrueTime, at });
      const description = clause`${cluster.name(entered.node)} was still in the critical section when its lease expired`;
      if (why !== undefined)
        tracker.recordBroken(entered, 'unexpired-lease', [entered.node], description, { from, until: forever, ...why });
    }
    // A coordinator grants and renews its own lease without a message, for as long as its term lasts.
    if (token?.term.node === node) leases.set(node, forever);
    else if (token !== null && !leases.has(node)) recordLease(node, at);
  }

  function handleTermEnd(_: HistoryEvent, node: NodeId, at: TrueTime): void {
    if (leases.get(node) === forever) recordLease(node, at);
  }

  function recordOwnExpiry(holder: NodeId, at: TrueTime): void {
    if (cluster.inside.get(holder)?.token?.term.node === holder && (leases.get(holder) ?? at) > at)
      leases.set(holder, at);
  }

  function handleExit(_: HistoryEvent, node: NodeId, at: TrueTime): void {
    leases.delete(node);
    transits.delete(node);
    brokenAssumptions.end('unexpired-lease', [node], at);
    if (hasSkipped.delete(node))
      for (const peer of cluster.members) brokenAssumptions.end('all-permissions', [node, peer], at);
  }

  function handleSkipped(event: EventOf<'mutex.skipped'>): void {
    const { node, past: skipped, trueUs: at } = event;
    const pair = [node, skipped];
    if (!cluster.up.has(skipped)) return;
    const suspicion = brokenAssumptions.findExplanation(['accurate-detector'], { at, since: at, of: pair }, pair);
    if (suspicion === undefined) return;
    hasSkipped.add(node);
    const silence = { since: (suspicion.from - faults.detectionTime) as TrueTime, at };
    const reason = faults.findSilenceCause(silence, skipped, node);
    const description = clause`${cluster.name(node)} entered without the permission of ${cluster.name(skipped)}, which ${tracker.describeAlive(skipped, suspicion.from)}, so mutual exclusion depends on the failure detector`;
    tracker.recordBroken(event, 'all-permissions', pair, description, { until: forever, reason });
  }

  /** A write without a fencing token is accepted however late it arrives (Kleppmann 2016). */
  function handleAccepted(event: EventOf<'ledger.accepted'>): void {
    const { node, from, start, request, part, token } = event;
    written.add(node);
    const section = abandoned.get(from);
    if (token !== null || part !== 'close' || section?.incarnation !== start || section.request !== request) return;
    tracker.recordBroken(
      event,
      'bounded-delay',
      [from, node],
      clause`a write from ${cluster.name(from)} without a fencing token arrived after its critical section had ended`,
    );
  }

  return {
    'node.started': handleExit,
    compareState: (event, node, at) => {
      const ended = cluster.next.inside.has(node) ? undefined : cluster.inside.get(node);
      if (ended === undefined || event.kind === 'mutex.exited') return;
      abandoned.set(node, ended);
      handleExit(event, node, at);
    },
    'mutex.unwritten': (event, node, at) => {
      const period = { since: cluster.inside.get(node)?.trueUs ?? at, at };
      if (!faults.isComplete || findDelayingFault(period, cluster.membersAndLedger)) abandoned.set(node, event);
    },
    readsMessage: (kind) => isLease(kind) || renewalKinds.has(kind),
    'message.sent': trackTransit,
    'message.received': trackTransit,
    'mutex.entered': handleEntry,
    'mutex.exited': handleExit,
    'mutex.lapsed': (_event, node, at) => recordOwnExpiry(node, at),
    'mutex.reclaimed': ({ from, why }, _node, at) => why === 'lapsed' && recordOwnExpiry(from, at),
    'election.stepped-down': handleTermEnd,
    'election.elected': (event, node, at) => {
      const term = cluster.inside.get(node)?.token?.term;
      if (term !== undefined && compareTerms(term, event.term) !== 0) handleTermEnd(event, node, at);
    },
    'mutex.regenerated': (_event, _node, at) => calm.noteChange(at),
    'mutex.skipped': handleSkipped,
    'ledger.accepted': handleAccepted,
    'ledger.recovered': (event) => {
      const { node, stored } = event;
      const description = clause`${cluster.name(node)} restarted without its persisted state`;
      if (!stored && written.has(node) && faults.mayHaveLostDisk(node, event.trueUs))
        tracker.recordBroken(event, 'stable-storage', [node], description);
    },
  };
}
