/**
 * Checks that there is no starvation: a requesting node enters within a time limit. A longer wait is a bug if the
 * cluster was calm for that whole limit, and all nodes whose help is needed are up: a lock waits for such a node by
 * design. A critical section may last too long because the ledger does not reply. That is not the lock's fault, so the
 * extra time is not counted.
 */

import type { MutexConfig } from '../../algorithms/locks/config.ts';
import { locks } from '../../algorithms/locks/index.ts';
import { pathBetween } from '../../algorithms/locks/raymond/trees.ts';
import { kindFor } from '../../core/descriptor.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause, joinClauses } from '../../core/text/clause.ts';
import { pluralise } from '../../core/text/plural.ts';
import { type Duration, longest as longer, microseconds, seconds, type TrueTime } from '../../core/time.ts';
import type { Requested } from '../../runtime/cluster-state.ts';
import type { Violation } from '../findings.ts';
import { assumptionsOf, waitAssumptionsOf } from '../invariant-assumptions.ts';
import { detectionHeartbeats, messagesPerMember, waitCheckInterval } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import type { UncheckedWait } from './active-locks.ts';
import { type LockChecker, type LockRun, maxQueueTimeOf } from './run.ts';
import type { TokenTracker } from './tokens.ts';

/** The minimum time allowed for the messages of a wait, in addition to the critical sections of the nodes ahead. */
const minSlack: Duration = seconds(10);

/**
 * The time allowed for the messages and timers of a wait. `timers` is the time that the lock declares: its grace period,
 * its leases, the search for a lost token, or the pauses of an idle token.
 */
function slackOf({ cluster, faults, limits }: Observer, heartbeat: Duration, timers?: Duration): Duration {
  const messages = messagesPerMember * cluster.members.size * faults.maxDelay;
  // Real timers and messages are a little late, so the lock's own waits get the recovery time on top.
  const own = timers === undefined ? messages : messages + timers + limits.aftermath;
  return longer(minSlack, microseconds(detectionHeartbeats * heartbeat), microseconds(own));
}

/**
 * Judges a wait outside the checked lock by the lock that its node runs. A node that is cut off can run another lock
 * than the rest, and a new lock may never open. Only the latter can happen in a calm cluster.
 */
export function checkOtherWait(
  observer: Observer,
  { event, mutex }: UncheckedWait,
  { config, heartbeat, at }: { readonly config: MutexConfig; readonly heartbeat: Duration; readonly at: TrueTime },
): readonly Violation[] {
  const { cluster, calm } = observer;
  const { size } = cluster.members;
  const timers = locks[mutex].maxWait?.(config, size, cluster.down.length);
  const since = (at - slackOf(observer, heartbeat, timers) - maxQueueTimeOf(config, size)) as TrueTime;
  if (event.trueUs >= since) return [];
  const isRequest = event.kind === 'mutex.requested';
  if (isRequest === (calm.findDisturbance('led', { since, at }) === undefined)) return [];
  const description = clause`${cluster.name(event.node)} waited ${amount(at - event.trueUs)} for ${isRequest ? `the critical section under ${mutex}` : `${mutex} to open`}`;
  return [{ kind: 'late', at, since, calm: 'led', description, proof: [event] }];
}

interface ProgressChecker extends LockChecker {
  /** Called if the lock ran before its check began. Any node may then hold a grant. */
  readonly resume: () => void;
}

/** `heartbeat` is the heartbeat interval. */
export function checkProgress(run: LockRun, tokens: TokenTracker | undefined, heartbeat: Duration): ProgressChecker {
  const { lock, descriptor, observer, cluster, waitingOf, listWaiting } = run;
  const slack = (): Duration =>
    slackOf(observer, heartbeat, descriptor.maxWait?.(lock, cluster.members.size, cluster.down.length));
  const findings = observer.createFindings('mutex.progress', assumptionsOf(lock).liveness);
  /**
   * The total time by which critical sections have overrun. `overtimeAtRequest` holds its value at the start of each
   * node's wait.
   */
  let overtime = 0;
  const overtimeAtRequest = new Map<NodeId, number>();
  const blocked = new Map<NodeId, readonly NodeId[]>();
  /** The nodes that have made a request and whose release the coordinator has not received. */
  const unreleased = new Set<NodeId>();
  /** The requests already recorded as bugs. */
  const reported = new Set<Requested>();
  let longest = 0;
  let entered = 0;
  let nextCheckAt = 0;

  /**
   * The nodes that must be up for `node` to enter. A permission-based lock needs all nodes. The central lock waits for
   * a node that crashed while it held the lock. Raymond's lock waits for the nodes on the path to the token. Without a
   * coordinator or a token, a node waits for a leader, which cannot be elected if too few nodes are up.
   */
  function neededBy(node: NodeId): readonly NodeId[] {
    const { onCrash, tree } = lock;
    const token = tokens?.newest();
    const isServed = cluster.leaders.length > 0 || token?.holder !== undefined;
    if (descriptor.basis === 'permission' || !isServed) return cluster.ids;
    if (kindFor(descriptor, 'grant') !== undefined && onCrash === 'block') return [...unreleased];
    // The holder is not needed: if it crashed, the token must be regenerated.
    if (descriptor.topology === 'tree' && token !== undefined)
      return pathBetween(tree, cluster.ids, node, token.holder ?? token.sender).slice(0, -1);
    return [];
  }

  function violationsOf(request: Requested, at: TrueTime): readonly Violation[] {
    const { node } = request;
    if (at - request.trueUs <= minSlack) return [];
    const limit =
      slack() + maxQueueTimeOf(lock, cluster.members.size) + overtime - (overtimeAtRequest.get(node) ?? overtime);
    if (at - request.trueUs <= limit) return [];
    const description = clause`${cluster.name(node)} waited ${amount(at - request.trueUs)} for the critical section, longer than the limit of ${amount(limit)}`;
    const wait = { kind: 'late' as const, at, description, proof: [request], grows: true };
    const down = neededBy(node).filter((id) => !cluster.up.has(id));
    const period = { at, since: (at - limit) as TrueTime, calm: run.calmLevel, assumptions: waitAssumptionsOf(lock) };
    return down.length > 0
      ? [{ ...wait, since: at, about: down, assumptions: ['no-crash'], alsoPossible: period }]
      : [{ ...wait, ...period }];
  }
  function checkWait(request: Requested, at: TrueTime): void {
    if (reported.has(request)) return;
    for (const violation of violationsOf(request, at)) if (findings.record(violation) === 'bug') reported.add(request);
  }
  function checkAllWaits(at: TrueTime): void {
    for (const request of listWaiting()) checkWait(request, at);
  }

  return {
    on: {
      each: (_event, _node, at) => {
        if (at < nextCheckAt) return;
        nextCheckAt = at + waitCheckInterval;
        // This event may be a disturbance, which must not explain the wait before it.
        checkAllWaits((at - 1) as TrueTime);
      },
      compareState: (_, node, at) => {
        const ended = cluster.next.inside.has(node) ? undefined : cluster.inside.get(node);
        if (ended !== undefined) overtime += Math.max(0, at - ended.trueUs - lock.workload.longest);
      },
      // A new coordinator learns only the state of running nodes, so it does not wait for crashed ones.
      'election.elected': ({ node, leader }) => {
        if (leader === node) for (const id of cluster.down) unreleased.delete(id);
      },
      readsMessage: (kind) => run.purposeOf(kind) === 'release',
      // The sender may have made its next request meanwhile.
      'message.received': ({ from }) =>
        cluster.up.has(from) && !waitingOf(from) && !cluster.inside.has(from) && unreleased.delete(from),
      'mutex.requested': (_, node) => {
        overtimeAtRequest.set(node, overtime);
        unreleased.add(node);
      },
      'mutex.blocked': ({ node, on }) => blocked.set(node, on),
      'mutex.entered': (_, node, trueUs) => {
        const request = waitingOf(node);
        blocked.delete(node);
        if (request === undefined) return;
        entered += 1;
        longest = Math.max(longest, trueUs - request.trueUs);
        checkWait(request, trueUs);
        reported.delete(request);
      },
      'mutex.exited': (_, node) => cluster.isLeader(node) && unreleased.delete(node),
    },
    close: checkAllWaits,
    resume() {
      for (const id of cluster.ids) unreleased.add(id);
    },
    verdicts(at) {
      const waiting = listWaiting();
      const ongoing = waiting.flatMap((request) => violationsOf(request, at));
      const waits = waiting.flatMap(({ node }) => {
        const on = blocked.get(node) ?? [];
        return on.length === 0 ? [] : [clause`${cluster.name(node)} is waiting for ${cluster.formatNames(on)}`];
      });
      const oldest = Math.min(...waiting.map(({ trueUs }) => trueUs));
      const waitingNodes = waiting.length === 0 ? 'no node is' : pluralise(waiting.length, 'node is', 'nodes are');
      const waitingNote = clause`${waitingNodes} still waiting${at - oldest > longest ? clause`, for up to ${amount(at - oldest)}` : ''}`;
      const granted = clause`${pluralise(entered, 'request was', 'requests were')} granted, and the longest completed wait was ${amount(longest)}`;
      const summary = findings.count + ongoing.length === 0 ? clause`no starvation: ${granted}` : granted;
      return findings.verdicts(at, entered, joinClauses([summary, waitingNote, ...waits], '; '), ongoing);
    },
  };
}
