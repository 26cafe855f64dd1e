/**
 * Tracks which lock each node runs, and which lock is being checked. A switch changes the lock algorithm of a running
 * cluster, and the new lock opens when all members have left the old one. A node that was paused during a switch, or
 * has started since, runs an older lock until it learns of the switch. Its requests and messages in that time are
 * ignored by the new lock's checkers.
 */

import type { MutexAlgorithm } from '../../algorithms/locks/config.ts';
import { isKindOfLock } from '../../algorithms/locks/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type EventOf, type HistoryEvent, isMessageEvent, isMutexEvent } from '../../runtime/history.ts';
import type { Cluster } from '../cluster.ts';
import type { EventKind } from '../invariant-checker.ts';

interface Lock {
  readonly generation: number;
  /** `null` if no lock runs. */
  readonly mutex: MutexAlgorithm | null;
}

export interface UncheckedWait {
  /** A request, or the node's switch to a lock that is not open yet. */
  readonly event: HistoryEvent;
  readonly mutex: MutexAlgorithm;
}

/** Whether the checkers of the current lock should receive an event of this node. */
type Filter = (event: HistoryEvent, node: NodeId) => boolean;

export function trackActiveLocks(configured: Lock, cluster: Cluster) {
  let checked = configured;
  /** The lock that each node runs, if known, and the node's switch to it if it is not open there yet. */
  const lockByNode = new Map<NodeId, Lock & { readonly start: number; readonly closedBy?: HistoryEvent | undefined }>();
  /**
   * The nodes whose start or request is in the history. A critical section whose beginning is missing is not checked.
   */
  const known = new Set<NodeId>();

  const closedBy = (node: NodeId): HistoryEvent | undefined => lockByNode.get(node)?.closedBy;
  const isRunBy = (node: NodeId, lock: Lock): boolean => {
    const own = lockByNode.get(node);
    return own === undefined || isSame(own, lock);
  };

  /**
   * A node that reports its own start runs the configured lock. If the console only inferred the start (`seq` is zero),
   * the node counts as running the lock that is being checked, until it reports a switch.
   */
  function track(event: HistoryEvent): void {
    const { node, incarnation: start } = event;
    const own = lockByNode.get(node);
    if (event.kind === 'node.started' && own?.start !== start)
      lockByNode.set(node, { ...(event.seq === 0 ? checked : configured), start });
    if (event.kind === 'node.switched' && (own === undefined || !isSame(own, event)))
      lockByNode.set(node, { generation: event.generation, mutex: event.mutex, start, closedBy: event });
    if (event.kind === 'node.opened' && own !== undefined) lockByNode.set(node, { ...own, closedBy: undefined });
  }

  const isOfChecked: Filter = (event) => ((event as MessageTrafficEvent).message.setup ?? 0) === checked.generation;
  const isLockMessage = (kind: string): boolean => checked.mutex !== null && isKindOfLock(checked.mutex, kind);
  /** A node that runs another lock ignores the message. */
  const isRelevantReceipt: Filter = (event, node) => isOfChecked(event, node) && isRunBy(node, checked);
  const isRelevantLoss: Filter = (event, node) =>
    isOfChecked(event, node) || !isLockMessage((event as MessageTrafficEvent).message.kind);

  const noteStart: Filter = ({ seq }, node) => {
    if (seq > 0) known.add(node);
    else known.delete(node);
    return true;
  };
  const isRelevantRequest: Filter = (_, node) => {
    const isRelevant = isRunBy(node, checked);
    if (isRelevant) known.add(node);
    else known.delete(node);
    return isRelevant;
  };
  const isRelevantMutexEvent: Filter = (event, node) =>
    isRunBy(node, checked) && (known.has(node) || !('request' in event));

  return {
    checked: () => checked,
    lockOf: (node: NodeId): MutexAlgorithm | undefined => lockByNode.get(node)?.mutex ?? checked.mutex ?? undefined,
    isRunBy,
    /** The nodes whose wait the checkers of the current lock do not see. */
    uncheckedWaits: (): readonly UncheckedWait[] =>
      cluster.live.flatMap((node) => {
        const mutex = lockByNode.get(node)?.mutex ?? null;
        const isUnchecked = cluster.state.waiting.has(node) && !(known.has(node) && isRunBy(node, checked));
        const event = closedBy(node) ?? (isUnchecked ? cluster.requested.get(node) : undefined);
        return event === undefined || mutex === null ? [] : [{ event, mutex }];
      }),

    /**
     * Handles the event, and returns whether another lock is checked from now on. That is the lock of the latest switch,
     * once it is open on a running node. It can be an older lock: a leader that missed a switch may overrule it, and all
     * nodes that know a switch may stop.
     */
    changes(event: HistoryEvent): boolean {
      track(event);
      const newest = cluster.latestSwitch ?? configured;
      const isOpenOn = (node: NodeId): boolean =>
        lockByNode.has(node) && closedBy(node) === undefined && isRunBy(node, newest);
      if (isSame(newest, checked) || !cluster.live.some(isOpenOn)) return false;
      checked = { generation: newest.generation, mutex: newest.mutex };
      known.clear();
      return true;
    },

    /**
     * The filter that must see every event of this kind, until another lock is checked. Undefined if the checkers of
     * the current lock should receive all such events. `messageKind` is given for sends and receipts.
     */
    filterFor(kind: EventKind, messageKind: string | undefined): Filter | undefined {
      if (messageKind !== undefined && !isLockMessage(messageKind)) return undefined;
      if (kind === 'message.sent') return isOfChecked;
      if (kind === 'message.received') return isRelevantReceipt;
      if (isMessageEvent(kind)) return isRelevantLoss;
      if (kind === 'node.started') return noteStart;
      if (kind === 'mutex.requested') return isRelevantRequest;
      return isMutexEvent(kind) ? isRelevantMutexEvent : undefined;
    },
  };
}

type MessageTrafficEvent = EventOf<'message.sent' | 'message.received' | 'message.dropped' | 'message.unanswered'>;

const isSame = (a: Lock, b: Lock): boolean => a.generation === b.generation && a.mutex === b.mutex;
