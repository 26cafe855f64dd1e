/**
 * Checks Maekawa's lock: each arbiter gives one grant (its vote) at a time, any two quorums intersect, and there is no
 * lasting deadlock.
 *
 * Grants are inferred from messages. A node in its own quorum is also its own arbiter, and messages to itself are not
 * recorded. But a node needs its own grant to enter, so no other node may hold that grant while the node is inside.
 *
 * An arbiter that does not know yet of a node's restart may send a grant to the previous incarnation. That grant is
 * invalid, although the message does not show this. The checker recognises the case because the current incarnation has
 * sent no request to this arbiter yet.
 */

import type { NodeId } from '../../core/protocol.ts';
import { clause, type Text } from '../../core/text/clause.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { Cause } from '../broken-assumptions.ts';
import { type DeadlockTracker, isOwnArbiter } from './deadlocks.ts';
import type { LockChecker, LockRun } from './run.ts';

export function checkVotes(run: LockRun, { findDeadlock }: DeadlockTracker): LockChecker {
  const { lock, observer, cluster, purposeOf } = run;
  const findings = observer.createFindings('mutex.votes', ['inquiry']);
  /** For each arbiter: the node and incarnation that holds its grant, and since when. */
  const granted = new Map<NodeId, { readonly to: NodeId; readonly start: number | undefined; readonly at: TrueTime }>();
  /** For each arbiter and peer, the peer's incarnation in the last request received. */
  const lastRequests = new Map<string, { readonly start: number | undefined }>();
  let grants = 0;

  const name = (id: NodeId): Text => cluster.name(id);
  const recordViolation = (event: HistoryEvent, problem: Text, cause: Partial<Cause> = {}): unknown =>
    findings.recordEvent(event, 'conflict', clause`${name(event.node)} ${problem}`, { assumptions: [], ...cause });
  /**
   * With `onCrash: suspect`, an arbiter revokes its grant from a holder that it suspects, and no message shows that.
   */
  const suspicionCause = (arbiter: NodeId, holder: NodeId): Partial<Cause> =>
    lock.onCrash === 'suspect'
      ? { assumptions: ['accurate-detector'], of: [arbiter, holder], since: granted.get(arbiter)?.at as TrueTime }
      : {};
  const holderOf = (arbiter: NodeId): NodeId | undefined => {
    const grant = granted.get(arbiter);
    return grant !== undefined && cluster.up.get(grant.to) === grant.start ? grant.to : undefined;
  };

  function handleGrant(event: EventOf<'message.sent'>): void {
    const { node: arbiter, to } = event;
    const before = holderOf(arbiter);
    grants += 1;
    if (before !== undefined && before !== to)
      recordViolation(
        event,
        clause`sent its grant to ${name(to)} while ${name(before)} still held it`,
        suspicionCause(arbiter, before),
      );
    if (cluster.inside.has(arbiter) && isOwnArbiter(run, arbiter))
      recordViolation(event, clause`sent its grant to ${name(to)} while using it for its own critical section`);
    granted.set(arbiter, {
      to,
      at: event.trueUs,
      start: (lastRequests.get(`${arbiter}/${to}`) ?? { start: cluster.up.get(to) }).start,
    });
  }

  function handleReceived({ node: arbiter, from, message }: EventOf<'message.received' | 'mutex.recovered'>): void {
    if (purposeOf(message.kind) === 'release' && granted.get(arbiter)?.to === from) granted.delete(arbiter);
    if (purposeOf(message.kind) !== 'request' || !('time' in message)) return;
    const { time } = message;
    // The Lamport time identifies the request, even if it arrives late.
    const last = cluster.requested.get(from);
    const start = last === undefined ? cluster.up.get(from) : last.timestamp === time ? last.incarnation : 0;
    lastRequests.set(`${arbiter}/${from}`, { start });
  }

  return {
    on: {
      'node.started': ({ node }) => granted.delete(node),
      readsMessage: (kind) => purposeOf(kind) !== undefined,
      'message.sent': (event) => purposeOf(event.message.kind) === 'grant' && handleGrant(event),
      'message.received': handleReceived,
      'mutex.recovered': handleReceived,
      'mutex.entered': (event) => {
        const holder = holderOf(event.node);
        if (holder !== undefined && isOwnArbiter(run, event.node))
          recordViolation(
            event,
            clause`entered although it had sent its own grant to ${name(holder)}`,
            suspicionCause(event.node, holder),
          );
      },
    },
    close(at) {
      for (const violation of findDeadlock(at)) findings.record(violation);
    },
    verdicts(at) {
      const deadlock = findDeadlock(at);
      const outcome =
        deadlock.length === 0 ? findings.ifNoViolation(', and each arbiter granted one request at a time') : '';
      return findings.verdicts(at, grants, `arbiters sent ${pluralise(grants, 'grant')}${outcome}`, deadlock);
    },
  };
}
