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

import { boundMemory } from '../../algorithms/clocks/estimation/track.ts';
import { isClockKind } from '../../algorithms/clocks/index.ts';
import { panicLimit } from '../../core/correction-policy.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, type Clause, clause } from '../../core/text/clause.ts';
import { later, type TrueTime } from '../../core/time.ts';
import { type Agreement, frozenPpm, judgeClocks } from '../../runtime/clock-agreement.ts';
import { clockLimitsOf } from '../../runtime/clock-limits.ts';
import { type ClockRecord, updateClockRecord } from '../../runtime/clock-record.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { errorAt, pendingAt, slewAt } from '../../runtime/oracle.ts';
import { outlookOf } from '../../runtime/sentences/clock-agreement.ts';
import type { Violation } from '../findings.ts';
import type { Hosts } from '../hosts.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { handlingTime, lagLimits, promisedLeaderSlew, promisedSlew } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import type { Verdict } from '../verdict.ts';
import { onCorrection, type SegmentEvent, type SegmentsByNode } from './bound.ts';
import { type CorrectionWaits, recordUnexplained } from './correction-waits.ts';
import type { GammaOf } from './counted-clocks.ts';
import { checkReturningServers } from './returning-server.ts';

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
  waits: CorrectionWaits,
  gammaOf: GammaOf,
): readonly InvariantChecker[] {
  const { cluster } = observer;
  const { drift: rho = 0 } = observer.limits;
  const leaderSlew = promisedLeaderSlew(waits.setup);
  const findings = observer.createFindings('clock.convergence', clockAssumptions.bound);
  /** The clocks that were far at the last check, or still have a lag. */
  const far = new Map<NodeId, { readonly at: TrueTime; readonly distance: number; readonly lag: number }>();
  /** The slowest recent message. No reading is wrong by more than the delay of its messages. */
  let slowest = { delay: 0, until: 0 };
  /** By Berkeley coordinator: its latest adjustment beyond the panic limit, unless it has applied it. */
  const unapplied = new Map<NodeId, number>();
  /** The members and devices that have ever run. */
  const records = new Map<NodeId, { readonly name: string; readonly role: string; record: ClockRecord }>();
  let lastFaultAt = Number.NEGATIVE_INFINITY;
  let corrections = 0;

  /** With several leaders the highest counts, and without any the highest member. */
  function findLeader(): SegmentEvent | undefined {
    const { ids } = cluster;
    const id = ids.findLast((one) => segments.get(one)?.leader === one) ?? ids.findLast((one) => segments.has(one));
    const leader = id === undefined ? undefined : segments.get(id);
    return leader && waits.algorithmOf(leader.node) !== 'program' ? leader : undefined;
  }

  function positionOf(node: NodeId, at: TrueTime): Position | undefined {
    const segment = segments.get(node);
    const leader = findLeader();
    if (segment === undefined || leader === undefined || waits.running.isStopped) return undefined;
    const refused = unapplied.get(leader.node) ?? 0;
    const ahead = errorAt(segment, at) - errorAt(leader, at) - refused;
    const pending = pendingAt(leader, at);
    const distance = Math.abs(segment === leader ? pending + refused : ahead - pending);
    // While the leader slews, a follower may be anywhere between the leader's clock and its target.
    const excess = segment === leader ? distance : Math.max(ahead - Math.max(0, pending), Math.min(0, pending) - ahead);
    // A device may read a follower, which has read the leader.
    const hops = cluster.members.has(node) ? 1 : 2;
    // A fault that hides in the delays makes readings wrong by up to a round trip, for as long as they are remembered.
    const misreading = hops * (at - lastFaultAt <= boundMemory ? 2 : 1) * slowest.delay + handlingTime;
    // A fast slew of the leader does not move its target.
    const leaderRate = Math.min(Math.abs(leader.ratePpm), Math.abs(leader.driftPpm) + leaderSlew);
    const rate = 2 * rho + (segment === leader ? leaderSlew : leaderRate);
    // A Berkeley leader that still agrees with its group need not slew fast.
    const slack = segment === leader && waits.algorithmOf(node) === 'berkeley' ? gammaOf(node) : 0;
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
    const rate = ((isSlow ? leaderSlew : promisedSlew.follower) - 2 * rho) / 2e6;
    if (rate <= 0 || at <= (waits.clocks.get(segment.node)?.settling?.until ?? 0)) return before.lag;
    const gain = before.distance - distance;
    // A fault adds only as much lag as a slew in the wrong direction. No single setback uses up the whole limit.
    const maxSetback =
      at - lastFaultAt <= waits.limitOf(leader.node) ? 2 * passed : Math.max(2 * passed, maxLagOf(now) / 2);
    return Math.min(Math.max(0, before.lag + Math.min(passed - gain / rate, maxSetback)), maxLagOf(now));
  }

  /** If it is the leader's clock that has left the others, the leader is named first. */
  function describe({ segment, leader, distance }: Position, at: TrueTime): Clause {
    const own = cluster.name(segment.node);
    const leading = cluster.name(leader.node);
    const agreement = judge(at);
    const isLeaderOff =
      agreement.kind === 'stuck' &&
      agreement.node === String(leading) &&
      (agreement.reason === 'frozen' || agreement.reason === 'refused');
    if (isLeaderOff && segment !== leader)
      return clause`${leading}, the leader, was ${amount(distance)} from the clock of ${own}`;
    const isGroup = segment === leader || Math.abs(leader.pendingUs) > gammaOf(leader.node);
    return clause`${own} was ${amount(distance)} from ${isGroup ? "the group's time" : clause`the clock of ${leading}`}`;
  }

  function findStuck(node: NodeId, at: TrueTime): Violation | undefined {
    const known = far.get(node);
    const now = known && positionOf(node, at);
    if (known === undefined || !now?.isFar || known.lag < maxLagOf(now)) return undefined;
    const since = (at - maxLagOf(now)) as TrueTime;
    const all = [node, ...cluster.ids];
    if (!waits.isObserved(all, since, at)) return undefined;
    // A frozen clock cannot catch up, whatever else has failed.
    const isFrozen = now.segment.driftPpm === frozenPpm;
    return {
      ...waits.premisesOf(node, since, at),
      assumptions: isFrozen ? ['bounded-drift', ...clockAssumptions.convergence] : clockAssumptions.convergence,
      // Any member's clock can move the group's time. The time limit already leaves room for the repair.
      or: { since: later(since, observer.limits.aftermath), at, of: all, assumptions: clockAssumptions.bound },
      description: clause`${describe(now, at)}, and did not catch up`,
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

  function judge(at: TrueTime): Agreement {
    const leader = findLeader();
    const nodes = [...records].map(([id, { name, role, record }]) => {
      const segment = segments.get(id);
      const { driftPpm = null, status = 'unknown' } = segment ?? {};
      const errorUs = segment === undefined ? null : errorAt(segment, at);
      const slew = segment && slewAt(segment, at);
      return { name, role, clock: { errorUs, driftPpm, status, slew, ...record } };
    });
    const setup = leader === undefined ? null : { clock: waits.algorithmOf(leader.node) };
    const leading = leader !== undefined && leader.leader === leader.node ? records.get(leader.node) : undefined;
    const clockLimits = clockLimitsOf(waits.setup, { clock: waits.setup.clock, period: waits.running.period });
    return judgeClocks({ nodes, setup, clockLimits, leader: leading?.name ?? null });
  }

  /** Clocks that are only as far apart as the delays explain need no outlook. */
  function findOutlook(agreement: Agreement, at: TrueTime): Clause | undefined {
    if (agreement.kind === 'agree' || findLeader() === undefined) return undefined;
    const isDue = agreement.kind === 'stuck' || [...waits.clocks.keys()].some((node) => positionOf(node, at)?.isFar);
    return isDue ? outlookOf(agreement) : undefined;
  }

  function verdicts(at: TrueTime): readonly Verdict[] {
    const agreement = judge(at);
    const outlook = findOutlook(agreement, at);
    return findings
      .verdicts(
        at,
        corrections,
        outlook ?? clause`the clocks are now up to ${amount(agreement.spreadUs)} apart`,
        findAll(at),
      )
      .filter(({ isViolated }) => isViolated || corrections > 0)
      .map((verdict) => ({
        ...verdict,
        ...(outlook && { outlook: String(outlook) }),
      }));
  }

  function record(event: HistoryEvent): void {
    const known = records.get(event.node);
    if (known !== undefined) known.record = updateClockRecord(known.record, event);
  }

  const catchingUp: InvariantChecker = {
    on: {
      each: recordUnexplained(findings, check),
      'node.started': (event, node) => {
        if (event.role !== 'ledger') records.set(node, { name: event.name, role: event.role, record: {} });
        record(event);
        far.delete(node);
        unapplied.delete(node);
      },
      'node.switched': ({ node, clock }) => clock !== 'berkeley' && unapplied.delete(node),
      'berkeley.round-finished': ({ node, average }) => Math.abs(average) > panicLimit && unapplied.set(node, average),
      'berkeley.round-refused': record,
      'berkeley.ignored': record,
      'cristian.failed': record,
      'marzullo.refused': record,
      'clock.fault': (event, _, at) => {
        lastFaultAt = at;
        record(event);
      },
      'node.lies': (_, __, at) => {
        lastFaultAt = at;
      },
      readsMessage: isClockKind,
      'message.received': ({ from, delayUs: delay }, node, at) => {
        if (delay >= slowest.delay || at > slowest.until) slowest = { delay, until: at + waits.limitOf(node, from) };
      },
      ...onCorrection((event, node) => {
        record(event);
        unapplied.delete(node);
        if (waits.leaderOf(node) !== node && findLeader() !== undefined) corrections += 1;
      }),
    },
    verdicts,
  };
  return [
    catchingUp,
    { on: checkReturningServers(segments, hosts, observer, waits, findings, gammaOf), verdicts: () => [] },
  ];
}
