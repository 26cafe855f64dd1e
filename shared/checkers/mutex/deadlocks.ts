/**
 * Finds deadlocks in Maekawa's lock. A node waits for another one if it needs a vote that the other holds for a request
 * that is still waiting. A deadlock is a cycle of such nodes that is too old to be resolved by INQUIRE and YIELD.
 *
 * A vote that is with a crashed node, or on its way back, is in no cycle. A node that needs it waits because of a fault.
 *
 * A node's messages to itself are not recorded. But if an arbiter has a request in its queue, and no other node has its
 * vote, it must have voted for itself.
 */

import type { NodeId } from '../../core/protocol.ts';
import { clause } from '../../core/text/clause.ts';
import { later, sum, type TrueTime } from '../../core/time.ts';
import type { Requested } from '../../runtime/cluster-state.ts';
import type { EventOf } from '../../runtime/history.ts';
import type { Violation } from '../findings.ts';
import { waitAssumptionsOf } from '../invariant-assumptions.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { exchangeTimeOf, type LockRun } from './run.ts';

interface Vote {
  readonly holder: NodeId;
  /** The holder's incarnation, if the arbiter has voted for the one that was running. */
  readonly incarnation: number | undefined;
  /** The request for which the holder has the vote. Undefined once the holder has given the vote up. */
  request: Requested | undefined;
}

interface Arbiter {
  /** The vote, if the arbiter has given it to another node. */
  vote: Vote | undefined;
  /** Each peer's last request that arrived here. Undefined if it was out of date, or the arbiter has dropped it. */
  readonly requests: Map<NodeId, Requested | undefined>;
  /** The last time at which the vote can have changed hands. */
  movedAt: TrueTime;
  /** By this time, the grace period has ended, and the requests that it deferred have been answered. */
  readonly readyAt: TrueTime;
}

const createArbiter = (readyAt: TrueTime): Arbiter => ({
  vote: undefined,
  requests: new Map(),
  movedAt: 0 as TrueTime,
  readyAt,
});

export interface DeadlockTracker {
  readonly on: EventHandlers;
  /** At most one. */
  readonly findDeadlock: (at: TrueTime) => readonly Violation[];
}

export function trackDeadlocks(run: LockRun): DeadlockTracker {
  const { lock, observer, cluster, waitingOf, listWaiting, purposeOf } = run;
  const dropsSuspects = lock.onCrash === 'suspect' && lock.links === 'perfect';
  const arbiters = new Map<NodeId, Arbiter>();
  /** For each node, the other arbiters to which it has sent its current request. */
  const requestedFrom = new Map<NodeId, ReadonlySet<NodeId>>();

  function arbiterOf(id: NodeId): Arbiter {
    const arbiter = arbiters.get(id) ?? createArbiter(0 as TrueTime);
    arbiters.set(id, arbiter);
    return arbiter;
  }

  function takeVoteBack(arbiter: Arbiter, holder: NodeId, at: TrueTime): void {
    if (arbiter.vote?.holder !== holder) return;
    arbiter.vote = undefined;
    arbiter.movedAt = at;
  }

  /** An arbiter takes its vote back as soon as it hears that the holder has restarted. */
  function noticeRestart(arbiter: Arbiter, peer: NodeId, at: TrueTime): void {
    if (arbiter.vote?.incarnation !== cluster.up.get(peer)) takeVoteBack(arbiter, peer, at);
  }

  function giveVote(arbiter: Arbiter, holder: NodeId): void {
    const request = arbiter.requests.get(holder);
    arbiter.vote = { holder, request, incarnation: request?.incarnation };
  }

  function handleSent({ node, to, message }: EventOf<'message.sent'>): void {
    const purpose = purposeOf(message.kind);
    if (purpose === 'grant') giveVote(arbiterOf(node), to);
    if (purpose === 'request') requestedFrom.set(node, new Set(requestedFrom.get(node)).add(to));
    // A node repeats its request in a new session, which ends the votes of the old one.
    const { vote } = arbiterOf(to);
    if (vote?.holder === node && (purpose === 'release' || purpose === 'request')) vote.request = undefined;
  }

  function handleReceived({ node, from, message, trueUs }: EventOf<'message.received' | 'mutex.recovered'>): void {
    const purpose = purposeOf(message.kind);
    if (purpose !== 'release' && purpose !== 'request') return;
    const arbiter = arbiterOf(node);
    arbiter.movedAt = trueUs;
    if (purpose === 'release' || arbiter.vote?.request === undefined) takeVoteBack(arbiter, from, trueUs);
    if (purpose !== 'request' || !('inside' in message && 'time' in message)) return;
    // The Lamport time identifies the request, even if it arrives late.
    const latest = cluster.requested.get(from);
    arbiter.requests.set(from, latest?.timestamp === message.time ? latest : undefined);
    if (message.inside && arbiter.vote === undefined) giveVote(arbiter, from);
  }

  /** The node that holds the arbiter's vote for a waiting request, while `node` waits for that vote. */
  function findHolder(id: NodeId, node: NodeId): NodeId | undefined {
    const { vote, requests } = arbiterOf(id);
    if (vote !== undefined) return vote.request === waitingOf(vote.holder) ? vote.holder : undefined;
    return isOwnArbiter(run, id) && requests.get(node) === waitingOf(node) ? id : undefined;
  }

  function findDeadlock(at: TrueTime): readonly Violation[] {
    const since = (at - run.maxMessageTime(at)) as TrueTime;
    const overdue = listWaiting()
      .filter(({ trueUs }) => trueUs < since)
      .map(({ node }) => node);
    const listHolders = (node: NodeId): readonly NodeId[] =>
      [...(isOwnArbiter(run, node) ? [node] : []), ...(requestedFrom.get(node) ?? [])]
        .filter((id) => cluster.up.has(id) && arbiterOf(id).movedAt < since && arbiterOf(id).readyAt < at)
        .flatMap((id) => findHolder(id, node) ?? [])
        .filter((holder) => holder !== node && overdue.includes(holder));
    /** Extends `path` until it returns to its first node, if possible. */
    const walk = (path: readonly NodeId[]): readonly NodeId[] | undefined => {
      for (const next of listHolders(path.at(-1) as NodeId)) {
        const found = next === path[0] ? [...path, next] : path.includes(next) ? undefined : walk([...path, next]);
        if (found !== undefined) return found;
      }
      return undefined;
    };
    const path = overdue.map((from) => walk([from])).find((found) => found !== undefined);
    if (path === undefined) return [];
    const assumptions = waitAssumptionsOf(lock);
    const description = clause`deadlock: ${cluster.formatNames(path, ' -> ')} wait for each other`;
    return [{ kind: 'deadlock', at, since, calm: 'trusted', assumptions, description, proof: [] }];
  }

  return {
    findDeadlock,
    on: {
      'node.started': (_, node, at) => {
        arbiters.set(node, createArbiter(later(at, sum(lock.grace, exchangeTimeOf(observer.faults.maxDelay)))));
        for (const [id, arbiter] of arbiters)
          if (cluster.detectorStateOf(id).get(node) !== 'suspected') takeVoteBack(arbiter, node, at);
      },
      'heartbeat.trusted': ({ peer }, node, at) => noticeRestart(arbiterOf(node), peer, at),
      'heartbeat.suspected': ({ peer }, node, at) => {
        if (!dropsSuspects) return;
        const arbiter = arbiterOf(node);
        arbiter.requests.set(peer, undefined);
        takeVoteBack(arbiter, peer, at);
      },
      readsMessage: (kind) => purposeOf(kind) !== undefined,
      'message.sent': handleSent,
      'message.received': handleReceived,
      'mutex.recovered': handleReceived,
      'mutex.requested': (_, node) => requestedFrom.delete(node),
      'mutex.exited': (_, node, at) => {
        arbiterOf(node).movedAt = at;
      },
    },
  };
}

/** Whether the node is in its own quorum. */
export const isOwnArbiter = ({ lock, cluster }: LockRun, node: NodeId): boolean =>
  typeof lock.quorums === 'string' || (lock.quorums[cluster.ids.indexOf(node)]?.includes(node) ?? true);
