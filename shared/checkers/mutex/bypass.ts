/**
 * Checks bounded bypass: how often other nodes enter while a node is waiting.
 *
 * If the token carries a FIFO queue, each other node overtakes the waiting node at most once. This counts from when all
 * nodes have received the request. In a token ring, each other node enters at most once per round. This counts from the
 * token's first visit to the waiting node, because the token skips a node that is not connected yet. The other locks
 * guarantee no bound, so only the maximum is reported.
 *
 * Counting restarts after every change (`Calm.changes`), and nothing is counted until all nodes trust each other.
 */

import { compareTerms, type NodeId, type Term } from '../../core/protocol.ts';
import { clause } from '../../core/text/clause.ts';
import { formatTimes } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import type { Entered, Requested } from '../../runtime/cluster-state.ts';
import type { EventOf } from '../../runtime/history.ts';
import type { LockRun } from './run.ts';

interface Wait {
  changes: number;
  /**
   * `passed` counts the entries of other nodes since the request. `counted` counts those to which the bound applies.
   */
  passed: number;
  counted: number;
  /**
   * The epoch of the node's latest request, and the peers that have received it. Requests of earlier epochs are
   * refused. An epoch is the lifetime of one token: a regenerated token starts a new epoch.
   */
  epoch: Term | undefined;
  receivedBy: Set<NodeId>;
}

export function checkBypass({ descriptor, observer, cluster, waitingOf, listWaiting, isCounted, purposeOf }: LockRun) {
  const findings = observer.createFindings('mutex.bypass', []);
  /** The wait of each node's latest request. */
  const waits = new Map<NodeId, Wait>();
  /** The nodes that the ring's token has visited, each with the number of changes at that time. */
  const visited = new Map<NodeId, number>();
  let largest = 0;
  let sum = 0;
  let entered = 0;
  const limit = (): number =>
    descriptor.fairness === 'bounded-bypass' ? cluster.members.size - 1 : Number.POSITIVE_INFINITY;
  const waitOf = (node: NodeId): Wait | undefined => waitingOf(node) && waits.get(node);

  /** `epoch` is `undefined` if the lock has no epochs, or if the history does not record them. */
  function handleRequest(node: NodeId, from: NodeId, epoch: Term | undefined): void {
    const wait = waitOf(from);
    if (wait === undefined) return;
    const newer = epoch === undefined ? 0 : wait.epoch === undefined ? 1 : compareTerms(epoch, wait.epoch);
    if (newer > 0) Object.assign(wait, { epoch, receivedBy: new Set(), counted: 0 });
    if (newer >= 0) wait.receivedBy.add(node);
  }

  /**
   * Whether the bound applies yet: all peers have received the request or, in a ring, the token has visited the node.
   */
  function isBounded(node: NodeId, { epoch, receivedBy }: Wait, { token }: Entered): boolean {
    if (descriptor.topology === 'ring') return visited.get(node) === observer.calm.changes;
    return (
      (epoch === undefined || compareTerms(epoch, token?.term ?? epoch) === 0) &&
      receivedBy.size >= cluster.members.size - 1
    );
  }

  function countBypass(node: NodeId, wait: Wait, entry: Entered): void {
    const changes = observer.calm.changes;
    if (changes !== wait.changes || !cluster.allTrusted) {
      Object.assign(wait, { changes, passed: 0, counted: 0 });
      return;
    }
    wait.passed += 1;
    if (isBounded(node, wait, entry)) wait.counted += 1;
    largest = Math.max(largest, wait.passed);
    if (wait.counted > limit())
      findings.recordEvent(
        entry,
        'out-of-order',
        clause`${cluster.name(node)} was overtaken ${wait.counted} times while waiting, last by ${cluster.name(entry.node)}`,
      );
  }

  return {
    on: {
      'mutex.requested': (event: Requested) =>
        waits.set(event.node, {
          changes: observer.calm.changes,
          passed: 0,
          counted: 0,
          epoch: undefined,
          receivedBy: new Set(),
        }),
      readsMessage: (kind: string) =>
        descriptor.topology === 'ring'
          ? isCounted(kind)
          : descriptor.fairness === 'bounded-bypass' && purposeOf(kind) === 'request',
      'message.received': ({ from, message, sentLamport }: EventOf<'message.received'>, node: NodeId) => {
        if (descriptor.topology === 'ring') visited.set(node, observer.calm.changes);
        // On a slow link, this may be an earlier request of the same node.
        else if (sentLamport >= (waitingOf(from)?.lamport ?? 0))
          handleRequest(node, from, 'epoch' in message ? (message.epoch ?? undefined) : undefined);
      },
      'mutex.entered': (event: Entered) => {
        for (const { node } of listWaiting()) {
          const wait = waits.get(node);
          if (wait === undefined) continue;
          if (node !== event.node) countBypass(node, wait, event);
          else {
            entered += 1;
            sum += wait.passed;
          }
        }
      },
    },
    verdicts(at: TrueTime) {
      const others =
        largest === 0 ? 'no other node entered' : `all other nodes together entered at most ${formatTimes(largest)}`;
      const allowance =
        limit() < Number.POSITIVE_INFINITY ? ` (bounded bypass allows ${limit()} after the request is known)` : '';
      return findings.verdicts(at, entered, `while a node waited, ${others}${allowance}`);
    },
    /** The maximum and mean number of entries by other nodes during one wait. */
    figures: () => ({ largest, mean: entered === 0 ? 0 : sum / entered }),
  };
}
