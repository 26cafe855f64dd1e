/**
 * Tracks which lock each node runs, and which lock is being checked. A switch changes the lock algorithm of a running
 * cluster, and the new lock opens when all members have left the old one. A node that was paused during a switch, or
 * has started since, runs an older lock until it learns of the switch. Its requests and messages in that time are
 * ignored by the new lock's checkers.
 */
import { type EventOf, type HistoryEvent, isMessageEvent, isMutexEvent } from '../../history.ts';
import type { MutexAlgorithm } from '../../locks/config.ts';
import { isKindOfLock } from '../../locks/index.ts';
import type { NodeId } from '../../protocol.ts';
import type { EventKind } from '../invariant-checker.ts';

interface Lock {
  readonly generation: number;
  /** `null` if no lock runs. */
  readonly mutex: MutexAlgorithm | null;
}

/** Whether the checkers of the current lock should receive an event of this node. */
type Filter = (event: HistoryEvent, node: NodeId) => boolean;

export function trackActiveLocks(configured: Lock) {
  /**
   * The lock being checked, the newest known lock, and the number of the latest switch. If the two locks differ, the
   * newest one is not open yet.
   */
  let [checked, newest, latestSwitch] = [configured, configured, 0];
  /** The lock that each node runs, if known. */
  const lockByNode = new Map<NodeId, Lock & { readonly start: number }>();
  /**
   * The nodes whose start or request is in the history. A critical section whose beginning is missing is not checked.
   */
  const known = new Set<NodeId>();

  const isRunBy = (node: NodeId, lock: Lock): boolean => {
    const own = lockByNode.get(node);
    return own === undefined || isSame(own, lock);
  };

  /**
   * A node that reports its own start runs the configured lock. If the console only inferred the start (`seq` is zero),
   * the node counts as running the lock that is being checked, until it reports a switch.
   */
  function handleStart({ node, incarnation, seq }: HistoryEvent): void {
    if (lockByNode.get(node)?.start === incarnation) return;
    lockByNode.set(node, { start: incarnation, ...(seq === 0 ? checked : configured) });
  }

  /**
   * During a partition, two leaders may switch to different locks under the same switch number. A lock switch may also
   * be undone: this happens if a leader missed it, and later switches the clock or election algorithm.
   */
  function handleSwitch({ node, incarnation, number, generation, mutex }: EventOf<'node.switched'>): void {
    const lock: Lock = { generation, mutex };
    lockByNode.set(node, { start: incarnation, ...lock });
    if (number < latestSwitch) return;
    latestSwitch = number;
    if (!isSame(lock, newest)) newest = lock;
  }

  const isOfChecked: Filter = (event) => ((event as MessageTrafficEvent).message.setup ?? 0) === checked.generation;
  const isLockMessage = (kind: string): boolean => checked.mutex !== null && isKindOfLock(checked.mutex, kind);
  /** A node that runs another lock ignores the message. */
  const isRelevantReceipt: Filter = (event, node) => isOfChecked(event, node) && isRunBy(node, checked);
  const isRelevantLoss: Filter = (event, node) =>
    isOfChecked(event, node) || !isLockMessage((event as MessageTrafficEvent).message.kind);

  const noteStartOrStop: Filter = ({ kind, seq }, node) => {
    if (kind === 'node.started' && seq > 0) known.add(node);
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

    /** Handles the event, and returns whether it opens the next lock, which is checked from now on. */
    opens(event: EventOf<'node.started' | 'node.switched' | 'node.opened'>): boolean {
      const { kind } = event;
      if (kind === 'node.started') handleStart(event);
      if (kind === 'node.switched') handleSwitch(event);
      if (kind !== 'node.opened' || newest === checked || !isRunBy(event.node, newest)) return false;
      checked = newest;
      return true;
    },

    /**
     * Returns to the configured lock, because no running node knows of a switch. Returns whether another lock was being
     * checked.
     */
    resetToConfigured(): boolean {
      const isAnother = !isSame(checked, configured);
      [checked, newest, latestSwitch] = [configured, configured, 0];
      return isAnother;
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
      if (kind === 'node.started' || kind === 'node.stopped') return noteStartOrStop;
      if (kind === 'mutex.requested') return isRelevantRequest;
      return isMutexEvent(kind) ? isRelevantMutexEvent : undefined;
    },
  };
}

type MessageTrafficEvent = EventOf<'message.sent' | 'message.received' | 'message.dropped' | 'message.unanswered'>;

const isSame = (a: Lock, b: Lock): boolean => a.generation === b.generation && a.mutex === b.mutex;
