/**
 * Checks that a restarted leader of Cristian's algorithm joins the group's time before it serves its clock. If it served
 * its own time, the clocks would still come together, so no distance between them would show the mistake for long.
 */

import { isClockKind } from '../../algorithms/clocks/index.ts';
import { earlyPanicLimit } from '../../core/correction-policy.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause } from '../../core/text/clause.ts';
import { later } from '../../core/time.ts';
import type { EventOf } from '../../runtime/history.ts';
import { targetErrorAt } from '../../runtime/oracle.ts';
import type { Findings } from '../findings.ts';
import type { Hosts } from '../hosts.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import type { Observer } from '../observer/observer.ts';
import type { SegmentEvent, SegmentsByNode } from './bound.ts';
import type { CorrectionWaits } from './correction-waits.ts';
import type { GammaOf } from './counted-clocks.ts';

interface Return {
  readonly elected: EventOf<'election.elected'>;
  /** The members that had the group's time at the election. */
  readonly group: readonly SegmentEvent[];
  /** The clocks of the corrected members that have replied since. */
  readonly replies: SegmentEvent[];
  hasAsked: boolean;
  slowestUs: number;
}

export function checkReturningServers(
  segments: SegmentsByNode,
  hosts: Hosts,
  { cluster, brokenAssumptions, limits }: Observer,
  waits: CorrectionWaits,
  findings: Findings,
  gammaOf: GammaOf,
): EventHandlers {
  /** The nodes that have had no time but their own since their start. */
  const uncorrected = new Set<NodeId>();
  const returns = new Map<NodeId, Return>();

  function checkFirstTime(own: SegmentEvent, { elected, group, replies, hasAsked, slowestUs }: Return): void {
    const { node, trueUs: at } = own;
    const others = hasAsked ? replies : group;
    const since = later(elected.trueUs, limits.aftermath);
    if (others.length === 0 || brokenAssumptions.findExplanation(clockAssumptions.bound, { since, at })) return;
    const ahead = others.map((other) => targetErrorAt(own, at) - targetErrorAt(other, at));
    const distance = Math.max(Math.min(...ahead), -Math.max(...ahead));
    const drift = (4 * (limits.drift ?? 0) * (at - elected.trueUs)) / 1e6;
    const uncertainty = Math.max(...others.map((other) => hosts.uncertaintyBetween(node, other.node)));
    if (distance <= gammaOf(node) + slowestUs + drift + uncertainty || distance > earlyPanicLimit - slowestUs) return;
    const description = clause`${cluster.name(node)} restarted, and served a time that was ${amount(distance)} from the group's`;
    findings.recordEvent(own, 'wrong-value', description, { after: elected, assumptions: [] });
  }

  return {
    'node.started': ({ node }) => {
      uncorrected.add(node);
      returns.delete(node);
    },
    'node.switched': ({ node }) => returns.delete(node),
    'election.elected': (elected, node) => {
      returns.delete(node);
      if (elected.leader !== node || elected.term.number <= 1 || !uncorrected.has(node)) return;
      // The start may only be inferred, if the history begins late.
      if (!segments.has(node)) return;
      const group = cluster.ids.flatMap((id) => (uncorrected.has(id) ? [] : (segments.get(id) ?? [])));
      if (waits.algorithmOf(node) === 'cristian')
        returns.set(node, { elected, group, replies: [], hasAsked: false, slowestUs: 0 });
    },
    readsMessage: isClockKind,
    'message.sent': ({ node, message }) => {
      const current = returns.get(node);
      if (current !== undefined && message.kind === 'cristian.request') current.hasAsked = true;
    },
    'message.received': ({ node, incarnation, from, message, delayUs }) => {
      const current = returns.get(message.kind === 'cristian.request' ? from : node);
      if (current === undefined) return;
      current.slowestUs = Math.max(current.slowestUs, delayUs);
      if (message.kind !== 'cristian.reply' || message.updates === 0 || message.incarnation !== incarnation) return;
      // Another leader may have corrected this member while its reply was on the way.
      current.replies.push(...[...current.group, ...segments.values()].filter((other) => other.node === from));
    },
    'clock.line': (segment, node) => {
      if (segment.status === 'unknown' || !uncorrected.delete(node)) return;
      const current = returns.get(node);
      returns.delete(node);
      if (current !== undefined && segment.leader === node) checkFirstTime(segment, current);
    },
  };
}
