/**
 * Checks `|offset - true offset| <= bound` whenever a node reports an error bound and the true offset is known. This
 * covers both the guaranteed bound and a narrower bound, which assumes that the rates of the raw clocks change only
 * slowly.
 *
 * Within a clock segment, the clock, its offset and its bound are linear. So a bound that holds at both ends of a
 * segment holds at every instant in between.
 */

import { boundMemory } from '../../algorithms/clocks/estimation/track.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause } from '../../core/text/clause.ts';
import { type Duration, magnitude, minus, none, sum, type TrueTime } from '../../core/time.ts';
import type { EventOf } from '../../runtime/history.ts';
import { type ClockAt, type ClockSegment, clockAt, isWithinBound, pendingAt } from '../../runtime/oracle.ts';
import type { BrokenAssumption, Cause } from '../broken-assumptions.ts';
import type { Violation } from '../findings.ts';
import { type Hosts, hostClockUncertainty } from '../hosts.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { EventHandlers, Handler } from '../invariant-checker.ts';
import { promisedSlew } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import type { Verdict } from '../verdict.ts';
import { summariseBound, type Tally } from './tally.ts';

export type SegmentEvent = EventOf<'clock.line'>;
export type SegmentsByNode = ReadonlyMap<NodeId, SegmentEvent>;

export type Correction = EventOf<'berkeley.adjusted' | 'cristian.read' | 'marzullo.selected' | 'program.adjusted'>;
export const onCorrection = (handler: Handler<Correction>): EventHandlers => ({
  'berkeley.adjusted': handler,
  'cristian.read': handler,
  'marzullo.selected': handler,
  'program.adjusted': handler,
});

/**
 * The two latest corrections of a node, oldest first, each with the total size of the steps that the leader's program
 * has made since. The node's bound uses the readings since the older one, and those of the `boundMemory` before
 * it.
 */
type Basis = readonly { readonly kind: Correction['kind']; readonly at: TrueTime; readonly leaderSteps: Duration }[];

/** A lie changes only what the liar reports. So it matters only if the segment's bound comes from a reading of the liar. */
function isHeard(lie: EventOf<'node.lies'>, { node, leader }: SegmentEvent, basis: Basis | undefined): boolean {
  const isToldTo = (id: NodeId): boolean => lie.to.length === 0 || lie.to.includes(id);
  switch (basis?.at(-1)?.kind) {
    case 'cristian.read':
      return lie.node === (leader ?? node) && isToldTo(node);
    case 'berkeley.adjusted':
      return lie.node === node && isToldTo(leader ?? node);
    case 'marzullo.selected':
      return lie.node !== node;
    default:
      return true;
  }
}

/** The rate at which the clock really slews, as a fraction. */
const slewOf = (segment: SegmentEvent): number =>
  Math.abs(pendingAt(segment, (segment.trueUs + 1e9) as TrueTime) - segment.pendingUs) / 1e9;

export function boundChecker(observer: Observer, hosts: Hosts) {
  /**
   * The current clock segment of each node. The other invariants receive each event first, so they see this map as it
   * was just before the event.
   */
  const segments = new Map<NodeId, SegmentEvent>();
  const bases = new Map<NodeId, Basis>();
  /** By Berkeley peer: when it was last read. The adjustment from that reading may arrive much later. */
  const readAt = new Map<NodeId, TrueTime>();
  /** The devices that ask every member for the leader's time. */
  const askingAll = new Set<NodeId>();
  /** By Berkeley coordinator: the times of its last two results. Each round announces the slew rate of the next. */
  const roundEnds = new Map<NodeId, readonly TrueTime[]>();
  /** By coordinator: the segment with which its latest fast slew began, and when it had to announce that slew. */
  const fastSlews = new Map<NodeId, { readonly segment: SegmentEvent; readonly announcedAt: TrueTime }>();
  /** By node: its current bound allows for everything that the leader had announced by this time. */
  const informedAt = new Map<NodeId, TrueTime>();
  const boundKinds = [
    {
      findings: observer.createFindings('clock.bound', clockAssumptions.bound),
      invariant: 'clock.bound' as const,
      of: ({ boundUs }: ClockAt) => boundUs,
    },
    {
      findings: observer.createFindings('clock.steady', clockAssumptions.steady),
      invariant: 'clock.steady' as const,
      of: ({ steadyUs }: ClockAt) => steadyUs ?? null,
    },
  ].map((boundKind) => ({ ...boundKind, checked: 0, contained: 0, ofFollowers: 0 }));
  type BoundKind = (typeof boundKinds)[number];
  const record = ({ findings }: BoundKind, violation: Violation): unknown => findings.record(violation);
  function tallyOf(invariant: 'clock.bound' | 'clock.steady'): Tally {
    const { checked = 0, contained = 0 } = boundKinds.find((boundKind) => boundKind.invariant === invariant) ?? {};
    return { checked, violations: checked - contained };
  }
  const leaderOf = ({ leader }: SegmentEvent): ClockSegment | undefined =>
    leader === null ? undefined : segments.get(leader);

  /**
   * A node cannot detect a jump or a lie that is smaller than the message delays, so it keeps using the readings from
   * before that fault.
   */
  const oldestReadingOf = (node: NodeId, at: TrueTime): TrueTime =>
    ((bases.get(node)?.[0]?.at ?? segments.get(node)?.trueUs ?? at) - boundMemory) as TrueTime;

  /**
   * The nodes whose faults can make the bound of `node` wrong, and since when. A device that asks all members tolerates
   * a faulty minority.
   */
  function findSources(
    node: NodeId,
    leader: NodeId,
    at: TrueTime,
  ): { readonly of: readonly NodeId[]; readonly since: TrueTime } {
    const own = { of: [node, leader], since: oldestReadingOf(node, at) };
    if (!askingAll.has(node)) return own;
    const { members } = observer.cluster;
    const since = Math.min(own.since, ...[...members].map((id) => oldestReadingOf(id, at))) as TrueTime;
    const faulty = [...members].filter((id) =>
      observer.brokenAssumptions.findExplanation(clockAssumptions.bound, { since, at, of: [id, leader] }),
    );
    return 2 * faulty.length < members.size ? own : { of: [...own.of, ...faulty], since };
  }

  /** Adds to the counts of `kinds`, and reports each violation. */
  function checkSegment(
    segment: SegmentEvent,
    at: TrueTime,
    kinds: readonly BoundKind[] = boundKinds,
    report = record,
  ): void {
    const { node, leader } = segment;
    const clock = clockAt(segment, leaderOf(segment), at);
    const hostUncertainty = leader === null ? none : hosts.uncertaintyBetween(node, leader);
    const { offsetFromLeaderUs, trueOffsetFromLeaderUs } = clock;
    if (offsetFromLeaderUs === null || trueOffsetFromLeaderUs === null) return;
    const leaderSteps = bases.get(node)?.[0]?.leaderSteps ?? none;
    for (const boundKind of kinds) {
      const bound = boundKind.of(clock);
      if (bound === null) continue;
      boundKind.checked += 1;
      // The leader's offset to itself is zero by definition, and is no evidence.
      if (leader !== node) boundKind.ofFollowers += 1;
      if (isWithinBound({ ...clock, boundUs: minus(sum(bound, leaderSteps), hostUncertainty) }))
        boundKind.contained += 1;
      else {
        const { of, since } = findSources(node, leader ?? node, at);
        const unsure = isWithinBound({ ...clock, boundUs: sum(bound, leaderSteps, hostUncertainty) })
          ? { unsure: hostClockUncertainty([node, leader ?? node], at, hostUncertainty) }
          : {};
        const message = clause`${observer.cluster.name(node)} reports an offset of ${amount(offsetFromLeaderUs, 'offset')} ${amount(bound, 'bound')}, but the true offset is ${amount(trueOffsetFromLeaderUs, 'offset')}`;
        const basis = bases.get(node);
        const canDependOn = ({ proof: [event] }: BrokenAssumption): boolean =>
          event?.kind !== 'node.lies' || isHeard(event, segment, basis);
        const cause = { at, since, of, canDependOn };
        report(boundKind, {
          kind: 'wrong-value',
          ...cause,
          unsure: findMissedAnnouncement(segment, cause),
          ...unsure,
          description: message,
          proof: [segment],
        });
      }
    }
  }

  /** Checks all bounds at `at`, or only those that involve the clock of `about`. */
  function check(at: TrueTime, about?: NodeId): void {
    for (const segment of segments.values())
      if (about === undefined || segment.node === about || segment.leader === about) checkSegment(segment, at);
  }
  /** Forgets the node's clock until it reports its next segment. */
  function forget(node: NodeId): void {
    segments.delete(node);
    bases.delete(node);
    informedAt.delete(node);
  }

  function recordCorrection(event: Correction, node: NodeId, at: TrueTime): void {
    const latest = { kind: event.kind, at: readAt.get(node) ?? at, leaderSteps: none };
    bases.set(node, [...(bases.get(node) ?? []).slice(-1), latest]);
    readAt.delete(node);
    if (event.kind === 'marzullo.selected') askingAll.add(node);
    if (event.kind === 'program.adjusted') recordProgramStep(event);
  }

  /**
   * A user's program corrects the leader's clock in steps, which no device can foresee. So a device's bound covers the
   * clock that it has read, and not the later steps. A member runs the same program as its leader, so the program is
   * responsible for that member's bound.
   */
  function recordProgramStep({ node: leader, by }: EventOf<'program.adjusted'>): void {
    for (const [node, basis] of bases) {
      if (
        segments.get(node)?.leader !== leader ||
        (observer.cluster.members.has(node) && observer.cluster.isLeader(leader))
      )
        continue;
      bases.set(
        node,
        basis.map((one) => ({ ...one, leaderSteps: sum(one.leaderSteps, magnitude(by)) })),
      );
    }
  }

  function noteSlew(segment: SegmentEvent, node: NodeId, at: TrueTime): void {
    const basis = bases.get(node);
    const before = segments.get(node);
    const ends = roundEnds.get(node);
    // A device's correction may use any reply since the correction before it.
    informedAt.set(node, basis?.at(observer.cluster.members.has(node) ? -1 : 0)?.at ?? at);
    if (before === undefined || ends === undefined || !segment.slewing) return;
    if (slewOf(segment) > 2 * Math.max(slewOf(before), promisedSlew.leader / 1e6))
      fastSlews.set(node, { segment, announcedAt: ends[0] ?? at });
  }

  /** The cause of a wrong bound that is older than the announcement of a fast slew, unless a clock fault explains it. */
  function findMissedAnnouncement({ node, leader }: SegmentEvent, cause: Cause): BrokenAssumption | undefined {
    const { cluster, brokenAssumptions } = observer;
    const slew = leader === null ? undefined : fastSlews.get(leader);
    if (slew === undefined || brokenAssumptions.findExplanation(clockAssumptions.bound, cause)) return undefined;
    const { segment, announcedAt } = slew;
    const sources = askingAll.has(node) ? [node, ...cluster.members] : [node];
    const missed = sources.find((id) => (informedAt.get(id) ?? announcedAt) < announcedAt);
    if (missed === undefined) return undefined;
    const description = clause`${cluster.name(missed)} had not heard that ${cluster.name(segment.node)} would slew fast`;
    return {
      assumption: 'announced-slew',
      of: [missed],
      from: segment.trueUs,
      until: cause.at,
      description,
      proof: [segment],
    };
  }

  function noteRoundEnd(_: unknown, node: NodeId, at: TrueTime): void {
    roundEnds.set(node, [roundEnds.get(node)?.at(-1) ?? at, at]);
  }

  const on: EventHandlers = {
    'berkeley.sampled': ({ of }, _, at) => readAt.set(of, at),
    'berkeley.round-finished': noteRoundEnd,
    'berkeley.round-refused': noteRoundEnd,
    'node.switched': (_, node, at) => roundEnds.has(node) && roundEnds.set(node, [at]),
    ...onCorrection(recordCorrection),
    'clock.line': (event, node, at) => {
      // Check both the end of the old segment and the start of the new one.
      check(at, node);
      noteSlew(event, node, at);
      segments.set(node, event);
      check(at, node);
    },
    'node.stopped': ({ node, trueUs: at }) => {
      // The bounds must have held until now. After the stop they cannot be checked.
      check(at);
      forget(node);
    },
    'node.started': ({ node }) => forget(node),
  };
  return {
    on,
    segments: segments as SegmentsByNode,
    check,
    forget,
    tallyOf,
    /** The clock of `node` at `at`, according to its current segment. */
    at(node: NodeId, at: TrueTime): ClockAt | undefined {
      const segment = segments.get(node);
      return segment && clockAt(segment, leaderOf(segment), at);
    },
    /**
     * The narrower bound gets a verdict only if some node has reported one. With `until`, the current segments are
     * checked at that time too.
     */
    verdicts: (at: TrueTime, until?: TrueTime): readonly Verdict[] =>
      boundKinds.flatMap((boundKind, i) => {
        const copy = { ...boundKind };
        const ongoing: Violation[] = [];
        if (until !== undefined)
          for (const segment of segments.values())
            checkSegment(segment, until, [copy], (_, violation) => ongoing.push(violation));
        const { findings, invariant, checked, contained, ofFollowers } = copy;
        const summary = summariseBound(invariant, { checked, violations: checked - contained });
        return i === 0 || checked > 0 ? findings.verdicts(at, ofFollowers, summary, ongoing) : [];
      }),
  };
}
