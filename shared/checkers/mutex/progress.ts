/**
 * Checks that there is no starvation: a requesting node enters within a time limit. The limit counts from the last disturbance (a fault or another
 * change in the cluster), which leaves time for retransmissions. The check assumes that all nodes whose help is needed are up, because a lock waits
 * for such a node by design. A critical section may last too long because the ledger does not reply. That is not the lock's fault, so the extra time
 * is not counted.
 */

import { pathBetween } from '../../locks/raymond/trees.ts';
import { kindFor } from '../../model/descriptor.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, longest as longer, microseconds, seconds, type TrueTime } from '../../time.ts';
import type { Cause } from '../broken-assumptions.ts';
import { formatMs } from '../broken-assumptions.ts';
import { assumptionsOf, linkFaultCause } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { pluralise } from '../plural.ts';
import type { LockRun, Requested } from './run.ts';
import type { TokenTracker } from './tokens.ts';

/** The minimum time allowed for the messages of a wait, in addition to the critical sections of the nodes ahead. */
const minSlack: Duration = seconds(10);
/** Within this many heartbeat intervals, a crash is detected and the other nodes continue. */
const detectionHeartbeats = 40;

/** `heartbeat` is the heartbeat interval. */
export function checkProgress(run: LockRun, tokens: TokenTracker | undefined, heartbeat: Duration): InvariantChecker {
  const { lock, descriptor, observer, cluster, waiting } = run;
  const slack = longer(minSlack, microseconds(detectionHeartbeats * heartbeat));
  const findings = observer.createFindings('mutex.progress', assumptionsOf(lock).liveness);
  /** The total time by which critical sections have overrun. `overtimeAtRequest` holds its value at the start of each node's wait. */
  let overtime = 0;
  const overtimeAtRequest = new Map<NodeId, number>();
  const blocked = new Map<NodeId, readonly NodeId[]>();
  /** The nodes that have made a request and whose release the coordinator has not received. */
  const unreleased = new Set<NodeId>();
  /** The requests already recorded as unexplained violations. */
  const reported = new Set<Requested>();
  let [longest, entered, disturbances] = [0, 0, 0];

  /**
   * The nodes that must be up for `node` to enter. A permission-based lock needs all nodes. The central lock waits for a node that crashed while it
   * held the lock. Raymond's lock waits for the nodes on the path to the token. Without a coordinator or a token, a node waits for a leader, which
   * cannot be elected if too few nodes are up.
   */
  function neededBy(node: NodeId): readonly NodeId[] {
    const { onCrash, tree } = lock;
    const token = tokens?.newest();
    const isServed = cluster.leaders.length > 0 || token?.holder !== undefined;
    if (descriptor.basis === 'permission' || !isServed) return cluster.ids;
    if (kindFor(descriptor, 'grant') !== undefined && onCrash === 'block') return [...unreleased];
    // The holder is not needed: if it crashed, the token must be regenerated.
    if (descriptor.topology === 'tree' && token !== undefined) return pathBetween(tree, cluster.ids, node, token.holder ?? token.sender).slice(0, -1);
    return [];
  }

  function checkWait(request: Requested, at: TrueTime): void {
    const { node } = request;
    const limit = slack + run.maxQueueTime() + overtime - (overtimeAtRequest.get(node) ?? overtime);
    if (at - request.trueUs <= limit || reported.has(request)) return;
    const description = `${cluster.name(node)} waited ${formatMs(at - request.trueUs)} for the critical section, longer than the limit of ${formatMs(limit)}`;
    const down = neededBy(node).filter((id) => !cluster.up.has(id));
    const cause: Omit<Cause, 'at'> =
      down.length > 0 ? { since: at, about: down, assumptions: ['no-crash'] as const } : { since: (at - limit - run.maxQueueTime()) as TrueTime };
    if (!findings.record({ at, description, proof: [request], or: linkFaultCause(lock, at, ['fifo']), ...cause })) reported.add(request);
  }
  function checkAllWaits(at: TrueTime): void {
    for (const request of waiting.values()) checkWait(request, at);
  }
  function addOvertime({ node, trueUs }: { readonly node: NodeId; readonly trueUs: TrueTime }): void {
    const since = cluster.inside.get(node)?.trueUs;
    if (since !== undefined) overtime += Math.max(0, trueUs - since - lock.workload.longest);
  }

  return {
    on: {
      each: (_event, _node, trueUs) => {
        // Check overdue waits now. Otherwise this new disturbance would wrongly explain them.
        if (observer.disturbances !== disturbances) checkAllWaits((trueUs - 1) as TrueTime);
        disturbances = observer.disturbances;
      },
      'node.started': ({ node }) => unreleased.delete(node),
      'node.stopped': addOvertime,
      // A new coordinator learns only the state of running nodes, so it does not wait for crashed ones.
      'election.elected': ({ node, leader }) => {
        if (leader === node) for (const id of cluster.down) unreleased.delete(id);
      },
      readsMessage: (kind) => run.purposeOf(kind) === 'release',
      'message.received': ({ from }) => unreleased.delete(from),
      'mutex.requested': (_, node) => {
        overtimeAtRequest.set(node, overtime);
        unreleased.add(node);
      },
      'mutex.blocked': ({ node, on }) => blocked.set(node, on),
      'mutex.entered': (_, node, trueUs) => {
        const request = waiting.get(node);
        blocked.delete(node);
        if (request === undefined) return;
        entered += 1;
        longest = Math.max(longest, trueUs - request.trueUs);
        checkWait(request, trueUs);
        reported.delete(request);
      },
      'mutex.exited': (event) => {
        addOvertime(event);
        if (cluster.isLeader(event.node)) unreleased.delete(event.node);
      },
    },
    verdicts(at) {
      checkAllWaits(at);
      const waits = [...waiting.keys()].flatMap((node) => {
        const on = blocked.get(node) ?? [];
        return on.length === 0 ? [] : [`${cluster.name(node)} is waiting for ${cluster.formatNames(on)}`];
      });
      const oldest = Math.min(...[...waiting.values()].map(({ trueUs }) => trueUs));
      const waitingNodes = waiting.size === 0 ? 'no node is' : pluralise(waiting.size, 'node is', 'nodes are');
      const waitingNote = `${waitingNodes} still waiting${at - oldest > longest ? `, for up to ${formatMs(at - oldest)}` : ''}`;
      const summary = `${findings.count === 0 ? 'no starvation' : 'starvation'}: ${pluralise(entered, 'request was', 'requests were')} granted, and the longest completed wait was ${formatMs(longest)}`;
      return findings.verdicts(at, entered, [summary, waitingNote, ...waits].join('; '));
    },
  };
}
