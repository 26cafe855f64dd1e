/**
 * A process that wants to enter enters within a limit, from the last disturbance on: what was lost is asked for again by then. That takes everyone who is
 * needed, for whom a lock waits by design as long as they are down. What sections last longer than they should, since the ledger does not answer,
 * is no fault of a lock, and is not counted.
 */

import { pathBetween } from '../../locks/raymond/trees.ts';
import { kindFor } from '../../model/descriptor.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, longest as longer, microseconds, seconds, type TrueTime } from '../../time.ts';
import { ms } from '../breaches.ts';
import { linkFaults, restsOf } from '../rests.ts';
import type { Rule } from '../rule.ts';
import type { LockRun, Requested } from './run.ts';
import type { Tokens } from './tokens.ts';

/** What the messages of a queue take at most in this lab, besides the sections of those ahead. */
const leastSlack: Duration = seconds(10);
/** By then a process that is gone is missed, and somebody does without it. */
const missedAfter = 40;

/** `heartbeat`: from one to the next. */
export function progress(run: LockRun, tokens: Tokens | undefined, heartbeat: Duration): Rule {
  const { lock, about, observer, cluster, wanting } = run;
  const slack = longer(leastSlack, microseconds(missedAfter * heartbeat));
  const findings = observer.findings('mutex.progress', restsOf(lock).liveness);
  /** What sections have lasted too long, all together, and how much of that each wait began with. */
  let overtime = 0;
  const before = new Map<NodeId, number>();
  const blocked = new Map<NodeId, readonly NodeId[]>();
  /** Each process that has asked a coordinator, which has not heard its release. */
  const owing = new Set<NodeId>();
  /** Waits that nothing excuses. */
  const judged = new Set<Requested>();
  let [longest, entered, disturbances] = [0, 0, 0];

  /**
   * Without whom a process cannot enter. Where everyone is asked, that is everyone. The textbook's central lock waits for a process that crashed with
   * its grant, Raymond's tree for a process that stands between a process and the token; and who has lost coordinator or token waits for somebody who
   * leads, of whom there is none where too few are left to elect one.
   */
  function neededBy(node: NodeId): readonly NodeId[] {
    const { onCrash, tree } = lock;
    const token = tokens?.newest();
    const isServed = cluster.leaders.length > 0 || token?.holder !== undefined;
    if (about.by === 'permission' || !isServed) return cluster.ids;
    if (kindFor(about, 'grant') !== undefined && onCrash === 'block') return [...owing];
    // Where the token itself is gone, there has to be a new one.
    if (about.topology === 'tree' && token !== undefined) return pathBetween(tree, cluster.ids, node, token.holder ?? token.sender).slice(0, -1);
    return [];
  }

  function judge(wanted: Requested, at: TrueTime): void {
    const { node } = wanted;
    const limit = slack + run.queue() + overtime - (before.get(node) ?? overtime);
    if (at - wanted.trueUs <= limit || judged.has(wanted)) return;
    const says = `${cluster.name(node)} waited for ${ms(at - wanted.trueUs)}, longer than ${ms(limit)}`;
    const gone = neededBy(node).filter((id) => !cluster.up.has(id));
    const cause = gone.length > 0 ? { since: at, about: gone, rests: ['no-crash'] as const } : { since: (at - limit - run.queue()) as TrueTime };
    if (!findings.violated({ at, says, proof: [wanted], or: linkFaults(lock, at, ['fifo']), ...cause })) judged.add(wanted);
  }
  function judgeAll(at: TrueTime): void {
    for (const wanted of wanting.values()) judge(wanted, at);
  }
  function leave({ node, trueUs }: { readonly node: NodeId; readonly trueUs: TrueTime }): void {
    const since = cluster.inside.get(node)?.trueUs;
    if (since !== undefined) overtime += Math.max(0, trueUs - since - lock.workload.longest);
  }

  return {
    on: {
      each: ({ trueUs }) => {
        // What has waited for too long until now is judged now: afterwards this would be its excuse.
        if (observer.disturbances !== disturbances) judgeAll((trueUs - 1) as TrueTime);
        disturbances = observer.disturbances;
      },
      'node.started': ({ node }) => owing.delete(node),
      'node.stopped': leave,
      // A new coordinator hears from those who live where they stand, and of nobody else.
      'election.elected': ({ node, leader }) => {
        if (leader === node) for (const id of cluster.down) owing.delete(id);
      },
      'message.received': ({ from, message }) => run.purposeOf(message.kind) === 'release' && owing.delete(from),
      'mutex.requested': ({ node }) => {
        before.set(node, overtime);
        owing.add(node);
      },
      'mutex.blocked': ({ node, on }) => blocked.set(node, on),
      'mutex.entered': ({ node, trueUs }) => {
        const wanted = wanting.get(node);
        blocked.delete(node);
        if (wanted === undefined) return;
        entered += 1;
        longest = Math.max(longest, trueUs - wanted.trueUs);
        judge(wanted, trueUs);
        judged.delete(wanted);
      },
      'mutex.exited': (event) => {
        leave(event);
        if (cluster.leaders.includes(event.node)) owing.delete(event.node);
      },
    },
    verdicts(at) {
      judgeAll(at);
      const waits = [...wanting.keys()].flatMap((node) => {
        const on = blocked.get(node) ?? [];
        return on.length === 0 ? [] : [`${cluster.name(node)} waits for ${cluster.named(on)}`];
      });
      const oldest = Math.min(...[...wanting.values()].map(({ trueUs }) => trueUs));
      const waiting = `waiting: ${wanting.size}${at - oldest > longest ? `, for up to ${ms(at - oldest)}` : ''}`;
      return findings.verdicts(at, entered, [`entered: ${entered}, after ${ms(longest)} at most`, waiting, ...waits].join('; '));
    },
  };
}
