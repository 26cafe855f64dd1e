/**
 * What the checkers of one lock share: its descriptor, the cluster, and which of the waiting requests belong to it.
 */

import type { MutexConfig } from '../../algorithms/locks/config.ts';
import { locks } from '../../algorithms/locks/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, longest, microseconds, seconds, type TrueTime } from '../../core/time.ts';
import type { Entered, Requested } from '../../runtime/cluster-state.ts';
import type { EventOf } from '../../runtime/history.ts';
import { needsLeader } from '../invariant-assumptions.ts';
import type { EventHandlers, InvariantChecker } from '../invariant-checker.ts';
import { maxRounds } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';

/** A key for the critical section that an entry or a ledger write belongs to. */
export const sectionKey = (event: Entered | EventOf<'mutex.written' | 'ledger.accepted' | 'ledger.refused'>): string =>
  'from' in event
    ? `${event.from}/${event.start}/${event.request}`
    : `${event.node}/${event.incarnation}/${event.request}`;

/** Whether a ledger write belongs to the critical section of this entry. */
export const isWriteOf = (
  { from, start, request }: EventOf<'ledger.accepted' | 'ledger.refused'>,
  entry: Entered,
): boolean => from === entry.node && start === entry.incarnation && request === entry.request;

/** The maximum time that the nodes ahead in the queue may spend in the critical section. */
export const maxQueueTimeOf = ({ workload }: MutexConfig, members: number): number =>
  maxRounds * members * workload.longest;
/** The maximum time for a few messages in a row, if none is lost. */
export const exchangeTimeOf = (maxDelay: Duration): Duration => microseconds(12 * maxDelay);
/** Within this time, lost messages have been retransmitted and a lost token has been searched for. */
export const recoveryTimeOf = (maxDelay: Duration): Duration => longest(seconds(2), exchangeTimeOf(maxDelay));

/** The checker of one invariant of one lock. */
export interface LockChecker extends InvariantChecker {
  /** Records the violations that are going on when the next lock opens. */
  readonly close?: (at: TrueTime) => void;
}

export type LockRun = ReturnType<typeof createLockRun>;

/**
 * `isRunBy` tests whether a node runs this lock. After a switch, a node does not run the new lock until it has learnt
 * of the switch and has left the previous lock.
 */
export function createLockRun(lock: MutexConfig, observer: Observer, isRunBy: (node: NodeId) => boolean) {
  const { cluster, faults } = observer;
  /** Each node's latest request under this lock. */
  const requests = new Map<NodeId, Requested>();
  const descriptor = locks[lock.algorithm];
  const purposes = new Map(Object.entries(descriptor.purposes));
  const on: EventHandlers = { 'mutex.requested': (event, node) => requests.set(node, event) };
  return {
    lock,
    descriptor,
    observer,
    cluster,
    requests,
    /** The request with which the node waits for this lock. */
    waitingOf(node: NodeId): Requested | undefined {
      const request = cluster.state.waiting.get(node);
      return request === requests.get(node) ? request : undefined;
    },
    listWaiting: (): readonly Requested[] =>
      [...cluster.state.waiting.values()].filter((request) => request === requests.get(request.node)),
    on,
    calmLevel: needsLeader(lock) ? ('led' as const) : ('trusted' as const),
    /** Whether all members are up, trust each other and run this lock, so that a broadcast reaches all of them. */
    isHealthy: (): boolean => cluster.allTrusted && cluster.ids.every((id) => cluster.up.has(id) && isRunBy(id)),
    /**
     * The maximum time until `at` for a few messages in a row. On links that lose frames, it includes their
     * retransmissions.
     */
    maxMessageTime: (at: TrueTime): Duration =>
      longest(
        seconds(faults.findLoss({ since: (at - seconds(10)) as TrueTime, at }) === undefined ? 1 : 10),
        exchangeTimeOf(faults.maxDelay),
      ),
    /** Whether the message kind counts towards this lock's message cost. */
    isCounted: (kind: string): boolean => purposes.has(kind),
    /**
     * The purpose of one of this lock's message kinds. Undefined for all others, including those of the previous lock.
     */
    purposeOf: (kind: string) => purposes.get(kind),
  };
}
