/** Who is inside the critical section by a lease that is over, or without the permission of one who lives; and what the ledger has forgotten. */
import type { EventOf, HistoryEvent } from '../../history.ts';
import { isLease } from '../../locks/index.ts';
import type { NodeId } from '../../protocol.ts';
import { later, type TrueTime } from '../../time.ts';
import { forever } from '../breaches.ts';
import type { Fold } from '../rule.ts';
import type { Cuts } from './cuts.ts';
import type { Monitor } from './monitor.ts';

export function sections(monitor: Monitor, cuts: Cuts): Fold {
  const { cluster, breaches } = monitor;
  const { lease } = monitor.limits;
  /** By process, when its lease is over for its coordinator, however late the grant arrives. */
  const leases = new Map<NodeId, TrueTime>();
  /** Ledgers that have written something to their disks. */
  const written = new Set<NodeId>();
  /** By process, the last section that ended without an answer of the ledger: its write may still be on its way. */
  const abandoned = new Map<NodeId, EventOf<'mutex.entered' | 'mutex.unwritten'>>();

  function grant(to: NodeId, at: TrueTime): void {
    if (lease !== undefined) leases.set(to, later(at, lease));
  }

  /** Nobody can be asked to leave, so others enter although somebody is still inside whose lease is over. */
  function enter({ node, trueUs: at, token }: EventOf<'mutex.entered'>): void {
    for (const entered of cluster.inside.values()) {
      const from = leases.get(entered.node);
      const why = cuts.between(entered.node, entered.token?.term.node ?? node, at) || cuts.between(entered.node, node, at);
      const says = `${cluster.name(entered.node)} was still inside when its lease was over${why}`;
      if (entered.node !== node && from !== undefined && from <= at)
        monitor.breaks(entered, 'unexpired-lease', [entered.node], says, { from, until: forever });
    }
    // A coordinator grants itself without a message.
    if (token !== null && !leases.has(node)) grant(node, at);
  }

  function leave({ node, trueUs: at }: HistoryEvent): void {
    leases.delete(node);
    breaches.end('unexpired-lease', [node], at);
    for (const peer of cluster.members) breaches.end('all-permissions', [node, peer], at);
  }

  /** A write without a token is accepted however late it comes (Kleppmann 2016). */
  function accept(event: EventOf<'ledger.accepted'>): void {
    const { node, from, start, request, part, token } = event;
    written.add(node);
    const section = abandoned.get(from);
    if (token !== null || part !== 'close' || section?.incarnation !== start || section.request !== request) return;
    monitor.breaks(event, 'bounded-delay', [from, node], `a write of ${cluster.name(from)} arrived after its section had ended, and bore no token`);
  }

  return {
    'node.started': leave,
    'node.stopped': (event) => {
      const entered = cluster.inside.get(event.node);
      if (entered !== undefined) abandoned.set(event.node, entered);
      leave(event);
    },
    'mutex.unwritten': (event) => abandoned.set(event.node, event),
    'message.sent': ({ to, trueUs, message }) => isLease(message.kind) && grant(to, trueUs),
    'mutex.entered': enter,
    'mutex.exited': leave,
    'mutex.regenerated': (event) => monitor.disturb(event),
    'mutex.skipped': (event) => {
      const { node, past } = event;
      const says = `${cluster.name(node)} entered without the permission of ${cluster.name(past)}, which lives: safety rests on the failure detector`;
      if (cluster.up.has(past)) monitor.begins(event, 'all-permissions', [node, past], says + cuts.between(past, node, event.trueUs));
    },
    'ledger.accepted': accept,
    'ledger.recovered': (event) => {
      const { node, stored } = event;
      const says = `${cluster.name(node)} started without what it had written to its disk`;
      if (!stored && written.has(node)) monitor.breaks(event, 'stable-storage', [node], says);
    },
  };
}
