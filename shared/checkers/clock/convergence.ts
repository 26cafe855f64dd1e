/**
 * Checks that the clocks come together: a clock that is far from the group's time keeps coming closer to it.
 *
 * The group's time is the leader's target clock, with any adjustment that the leader has refused.
 *
 * A clock is *far* from that time if message delays and drift cannot explain
 * its distance. A slew takes as long as the distance needs, so the time limit applies to the *lag*: the time by which a
 * far clock has fallen behind a slow slew. No limit here comes from an error bound or a rate that a node reports.
 *
 * A user's program promises neither a rate nor an accuracy, so a cluster that runs one is not checked.
 */

import { panicLimit } from '../../algorithms/clocks/correction.ts';
import { boundMemory } from '../../algorithms/clocks/estimation/track.ts';
import { isClockKind } from '../../algorithms/clocks/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, formatSpan, later, type TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { errorAt, pendingAt } from '../../runtime/oracle.ts';
import type { Violation } from '../findings.ts';
import type { Hosts } from '../hosts.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { handlingTime, lagLimits, promisedSlew } from '../limits.ts';
import { frozen } from '../observer/clocks.ts';
import type { Observer } from '../observer.ts';
import type { Verdict } from '../verdict.ts';
import { onCorrection, type SegmentEvent, type SegmentsByNode, slewOf } from './bound.ts';
import { checkReturningServers } from './returning-server.ts';
import { recordUnexplained, type Waits } from './waits.ts';

interface Position {
  readonly segment: SegmentEvent;
  readonly leader: SegmentEvent;
  readonly distance: number;
  readonly isFar: boolean;
}

export function convergenceCheckers(
  segments: SegmentsByNode,
  hosts: Hosts,
  observer: Observer,
  waits: Waits,
  gamma: Duration,
): readonly InvariantChecker[] {
  const { cluster } = observer;
  const { drift: rho = 0 } = observer.limits;
  const findings = observer.createFindings('clock.convergence', clockAssumptions.bound);
  /** The clocks that were far at the last check, or still have a lag. */
  const far = new Map<NodeId, { readonly at: TrueTime; readonly distance: number; readonly lag: number }>();
  /** The slowest recent message. No reading is wrong by more than the delay of its messages. */
  let slowest = { delay: 0, until: 0 };
  /** By Berkeley coordinator: its latest adjustment beyond the panic limit, unless it has applied it. */
  const unapplied = new Map<NodeId, number>();
  /** The nodes that refused their latest adjustment. */
  const refusing = new Set<NodeId>();
  let lastFaultAt = Number.NEGATIVE_INFINITY;
  let corrections = 0;

  /** With several leaders the highest counts, and without any the highest member. */
  function findLeader(): SegmentEvent | undefined {
    const members = cluster.ids.flatMap((id) => segments.get(id) ?? []);
    const leader = members.findLast(({ node, leader }) => node === leader) ?? members.at(-1);
    return leader && waits.algorithmOf(leader.node) !== 'program' ? leader : undefined;
  }

  function positionOf(node: NodeId, at: TrueTime): Position | undefined {
    const [segment, leader] = [segments.get(node), findLeader()];
    if (segment === undefined || leader === undefined) return undefined;
    const refused = unapplied.get(leader.node) ?? 0;
    const [ahead, pending] = [errorAt(segment, at) - errorAt(leader, at) - refused, pendingAt(leader, at)];
    const distance = Math.abs(segment === leader ? pending + refused : ahead - pending);
    // While the leader slews, a follower may be anywhere between the leader's clock and its target.
    const excess = segment === leader ? distance : Math.max(ahead - Math.max(0, pending), Math.min(0, pending) - ahead);
    // A device may read a follower, which has read the leader.
    const hops = cluster.members.has(node) ? 1 : 2;
    // A fault that hides in the delays makes readings wrong by up to a round trip, for as long as they are remembered.
    const misreading = hops * (at - lastFaultAt <= boundMemory ? 2 : 1) * slowest.delay + handlingTime;
    // A fast slew of the leader does not move its target.
    const leaderRate = Math.min(Math.abs(leader.ratePpm), Math.abs(leader.driftPpm) + promisedSlew.leader);
    const rate = 2 * rho + (segment === leader ? promisedSlew.leader : leaderRate);
    // A Berkeley leader that still agrees with its group need not slew fast.
    const slack = segment === leader && waits.algorithmOf(node) === 'berkeley' ? gamma : 0;
    const tolerance = misreading + slack + (rate * waits.limitOf(node, leader.node)) / 1e6;
    return { segment, leader, distance, isFar: excess > tolerance + hosts.uncertaintyBetween(node, leader.node) };
  }

  const maxLagOf = ({ segment, leader }: Position): number => lagLimits * waits.limitOf(segment.node, leader.node);

  function lagOf(now: Position, before: ReturnType<typeof far.get>, at: TrueTime): number {
    const { segment, leader, distance } = now;
    if (before === undefined) return 0;
    const passed = at - before.at;
    if (!now.isFar) return Math.max(0, before.lag - passed);
    const isSlow = segment === leader && waits.algorithmOf(leader.node) !== 'berkeley';
    const rate = (promisedSlew[isSlow ? 'leader' : 'follower'] - 2 * rho) / 2e6;
    if (rate <= 0 || at <= (waits.clocks.get(segment.node)?.settling?.until ?? 0)) return before.lag;
    const gain = before.distance - distance;
    // A fault adds only as much lag as a slew in the wrong direction. No single setback uses up the whole limit.
    const maxSetback =
      at - lastFaultAt <= waits.limitOf(leader.node) ? 2 * passed : Math.max(2 * passed, maxLagOf(now) / 2);
    return Math.min(Math.max(0, before.lag + Math.min(passed - gain / rate, maxSetback)), maxLagOf(now));
  }

  /** Whether it is the leader's clock that has left the others: it is frozen, or most of Cristian's clients refuse its time. */
  function isLeaderOff({ segment, leader }: Position): boolean {
    if (segment === leader) return false;
    if (leader.driftPpm === frozen) return true;
    const isRefused = refusing.has(segment.node) && 2 * refusing.size >= waits.clocks.size;
    return (
      isRefused && waits.algorithmOf(leader.node) === 'cristian' && Math.abs(leader.errorUs) > Math.abs(segment.errorUs)
    );
  }

  function describe(position: Position, verb: string): string {
    const { segment, leader, distance } = position;
    const [own, leading] = [cluster.name(segment.node), cluster.name(leader.node)];
    if (isLeaderOff(position))
      return `${leading}, the leader, ${verb} ${formatSpan(distance)} from the clock of ${own}`;
    const isGroup = segment === leader || Math.abs(leader.pendingUs) > gamma;
    return `${own} ${verb} ${formatSpan(distance)} from ${isGroup ? "the group's time" : `the clock of ${leading}`}`;
  }

  function findStuck(node: NodeId, at: TrueTime): Violation | undefined {
    const known = far.get(node);
    const now = known && positionOf(node, at);
    if (known === undefined || !now?.isFar || known.lag < maxLagOf(now)) return undefined;
    const since = (at - maxLagOf(now)) as TrueTime;
    const all = [node, ...cluster.ids];
    if (!waits.isObserved(all, since, at)) return undefined;
    return {
      ...waits.premisesOf(node, since, at),
      assumptions: clockAssumptions.convergence,
      // Any member's clock can move the group's time. The time limit already leaves room for the repair.
      or: { since: later(since, observer.limits.aftermath), at, of: all, assumptions: clockAssumptions.bound },
      description: `${describe(now, 'was')}, and did not catch up`,
      proof: [now.segment],
    };
  }

  const findAll = (at: TrueTime): readonly Violation[] => [...far.keys()].flatMap((node) => findStuck(node, at) ?? []);

  function check(at: TrueTime): readonly Violation[] {
    for (const node of waits.clocks.keys()) {
      const now = positionOf(node, at);
      const lag = now === undefined ? 0 : lagOf(now, far.get(node), at);
      if (now !== undefined && (now.isFar || lag > 0)) far.set(node, { at, distance: now.distance, lag });
      else far.delete(node);
    }
    return findAll(at);
  }

  /** Names the clock that needs the most time to catch up, or else the farthest. */
  function describeOutlook(positions: readonly Position[]): string | undefined {
    const needed = ({ segment, leader, distance }: Position): number => {
      // A Berkeley leader that is far off begins its fast slew with its next round.
      const isFast = segment === leader && waits.algorithmOf(leader.node) === 'berkeley';
      return distance / (isFast ? promisedSlew.follower / 1e6 : slewOf(segment));
    };
    const farOff = positions.filter(({ isFar }) => isFar);
    const stuck = farOff.find(({ segment }) => refusing.has(segment.node));
    const [last] = farOff.toSorted((a, b) => needed(b) - needed(a) || b.distance - a.distance);
    if (stuck !== undefined && isLeaderOff(stuck))
      return `${describe(stuck, 'is')}, which refuses to follow it so far; to repair it, restart ${cluster.name(stuck.leader.node)}`;
    if (last?.leader.driftPpm === frozen) return `${describe(last, 'is')}, and its own clock is frozen`;
    if (stuck !== undefined)
      return `${describe(stuck, 'is')}, and refuses to move so far; to repair it, restart ${cluster.name(stuck.segment.node)}`;
    if (last === undefined || (far.get(last.segment.node)?.lag ?? 0) >= maxLagOf(last)) return undefined;
    const outlook = Number.isFinite(needed(last)) ? `needs ${formatSpan(needed(last))} more` : 'waits for a correction';
    return `${describe(last, 'is still')}, and ${outlook}`;
  }

  function verdicts(at: TrueTime): readonly Verdict[] {
    const positions = [...waits.clocks.keys()].flatMap((node) => positionOf(node, at) ?? []);
    const errors = positions.map(({ segment }) => errorAt(segment, at));
    const spread = errors.length > 0 ? Math.max(...errors) - Math.min(...errors) : 0;
    const outlook = describeOutlook(positions);
    return findings
      .verdicts(at, corrections, outlook ?? `the clocks are now up to ${formatSpan(spread)} apart`, findAll(at))
      .filter(({ isViolated }) => isViolated || corrections > 0)
      .map((verdict) => ({ ...verdict, ...(outlook !== undefined && { outlook }) }));
  }

  function noteFault({ trueUs }: HistoryEvent): void {
    lastFaultAt = trueUs;
  }

  const catchingUp: InvariantChecker = {
    on: {
      each: recordUnexplained(findings, check),
      'node.stopped': ({ node }) => {
        far.delete(node);
        refusing.delete(node);
        unapplied.delete(node);
      },
      'node.switched': ({ node, clock }) => clock !== 'berkeley' && unapplied.delete(node),
      'berkeley.round-finished': ({ node, average }) => Math.abs(average) > panicLimit && unapplied.set(node, average),
      'berkeley.ignored': ({ node, reason }) => reason === 'panic' && refusing.add(node),
      'cristian.failed': ({ node, reason }) => reason === 'panic' && refusing.add(node),
      'clock.fault': noteFault,
      'node.lies': noteFault,
      readsMessage: isClockKind,
      'message.received': ({ from, delayUs: delay }, node, at) => {
        if (delay >= slowest.delay || at > slowest.until) slowest = { delay, until: at + waits.limitOf(node, from) };
      },
      ...onCorrection((_, node) => {
        refusing.delete(node);
        unapplied.delete(node);
        if (waits.leaderOf(node) !== node && findLeader() !== undefined) corrections += 1;
      }),
    },
    verdicts,
  };
  return [
    catchingUp,
    { on: checkReturningServers(segments, hosts, observer, waits, findings, gamma), verdicts: () => [] },
  ];
}
