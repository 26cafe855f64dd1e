/**
 * Which lock each process runs, and which one is judged. A process that slept through a switch, or has started since, runs an older lock until
 * it is told. What it asks and says meanwhile is no part of how the new one is judged.
 */
import { type EventOf, type HistoryEvent, isMessageEvent, isMutexEvent } from '../../history.ts';
import type { MutexAlgorithm } from '../../locks/config.ts';
import { isSpokenBy } from '../../locks/index.ts';
import type { NodeId } from '../../protocol.ts';

interface Lock {
  readonly generation: number;
  /** `null` where nobody takes the critical section. */
  readonly mutex: MutexAlgorithm | null;
}

export function running(first: Lock) {
  /** The lock that is judged, and the newest that was heard of, which is not open yet where that is another one. */
  let [judged, newest, changes] = [first, first, 0];
  /** What each process runs, where that is known. */
  const runs = new Map<NodeId, Lock & { readonly start: number }>();
  /** Who was heard since it started, or since it asked: a section whose beginning was not heard is not judged. */
  const known = new Set<NodeId>();

  const isRunBy = (node: NodeId, lock: Lock): boolean => {
    const own = runs.get(node);
    return own === undefined || isSame(own, lock);
  };

  /** A start of its own accord runs what was configured. Of one that was only noticed, nobody knows. */
  function start({ node, incarnation, seq }: HistoryEvent): void {
    if (runs.get(node)?.start === incarnation) return;
    if (seq === 0) runs.delete(node);
    else runs.set(node, { start: incarnation, ...first });
  }

  /**
   * Two leaders of a partition may have changed the lock under one number, each to another; and a later change of something
   * else, by one that has not heard of it, may undo the change of a lock.
   */
  function change({ node, incarnation, number, generation, mutex }: EventOf<'node.switched'>): void {
    const lock: Lock = { generation, mutex };
    runs.set(node, { start: incarnation, ...lock });
    if (number < changes) return;
    changes = number;
    if (!isSame(lock, newest)) newest = lock;
  }

  return {
    judged: () => judged,
    lockOf: (node: NodeId): MutexAlgorithm | undefined => runs.get(node)?.mutex ?? judged.mutex ?? undefined,
    isRunBy,

    /** Whether the next lock opens with this event, and is judged from now on. */
    opens(event: HistoryEvent): boolean {
      const { kind } = event;
      if (kind === 'node.started') start(event);
      if (kind === 'node.switched') change(event);
      if (kind !== 'node.opened' || newest === judged || !isRunBy(event.node, newest)) return false;
      judged = newest;
      return true;
    },

    /** Nobody who lives has heard of any change. Whether the lock that was configured is judged again, as another was before. */
    beginsAnew(): boolean {
      const isAnother = !isSame(judged, first);
      [judged, newest, changes] = [first, first, 0];
      return isAnother;
    },

    /** Whether an event has to do with the lock that is judged. */
    isJudged(event: HistoryEvent): boolean {
      const { kind, node } = event;
      if (kind === 'node.started' || kind === 'node.stopped') known.delete(node);
      if (kind === 'node.started' && event.seq > 0) known.add(node);
      if (isMessageEvent(kind)) {
        const { message } = event as OfMessage;
        const { mutex, generation } = judged;
        if (mutex === null || !isSpokenBy(mutex, message.kind)) return true;
        // A process that runs another lock makes nothing of it.
        return (message.setup ?? 0) === generation && (kind !== 'message.received' || isRunBy(node, judged));
      }
      if (!isMutexEvent(kind)) return true;
      if (!isRunBy(node, judged)) return false;
      if (kind === 'mutex.requested') known.add(node);
      return !('request' in event) || known.has(node);
    },
  };
}

type OfMessage = EventOf<'message.sent' | 'message.received' | 'message.dropped' | 'message.unanswered'>;

const isSame = (a: Lock, b: Lock): boolean => a.generation === b.generation && a.mutex === b.mutex;
