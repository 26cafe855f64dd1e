/**
 * Checks `|offset - true offset| <= bound` whenever a node reports an error bound and the true offset is known. This covers both the guaranteed bound
 * and a narrower bound, which assumes that the rates of the raw clocks change only slowly.
 *
 * A clock segment is a period in which a clock's rate is constant. Within it, the clock, its offset and its bound are linear. So a bound that holds
 * at both ends of a segment holds at every instant in between.
 */

import { steadyWindow } from '../../clocks/estimation/steady-rates.ts';
import type { EventOf } from '../../history.ts';
import { type ClockAt, type ClockSegment, clockAt, isWithinBound } from '../../oracle.ts';
import type { NodeId } from '../../protocol.ts';
import { formatBound, formatOffset, minus, none, sum, type TrueTime } from '../../time.ts';
import { type Hosts, hostClockUncertainty } from '../hosts.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import type { Observer } from '../observer.ts';
import type { Verdict } from '../verdict.ts';
import { summariseBound, type Tally } from './tally.ts';

export type SegmentEvent = EventOf<'clock.line'>;
export type SegmentsByNode = ReadonlyMap<NodeId, SegmentEvent>;

export function boundChecker(observer: Observer, hosts: Hosts) {
  /** The current clock segment of each node. The other invariants receive each event first, so they see this map as it was just before the event. */
  const segments = new Map<NodeId, SegmentEvent>();
  /** The two kinds of bound. `memory` is the maximum age of the requests and replies that a bound is based on. */
  const boundKinds = [
    {
      findings: observer.createFindings('clock.bound', clockAssumptions.bound),
      invariant: 'clock.bound' as const,
      of: ({ boundUs }: ClockAt) => boundUs,
      memory: none,
    },
    {
      findings: observer.createFindings('clock.steady', clockAssumptions.steady),
      invariant: 'clock.steady' as const,
      of: ({ steadyUs }: ClockAt) => steadyUs ?? null,
      memory: steadyWindow,
    },
  ].map((boundKind) => ({ ...boundKind, checked: 0, contained: 0, ofFollowers: 0 }));
  function tallyOf(invariant: 'clock.bound' | 'clock.steady'): Tally {
    const { checked = 0, contained = 0 } = boundKinds.find((boundKind) => boundKind.invariant === invariant) ?? {};
    return { checked, violations: checked - contained };
  }
  const leaderOf = ({ leader }: SegmentEvent): ClockSegment | undefined => (leader === null ? undefined : segments.get(leader));

  function checkSegment(segment: SegmentEvent, at: TrueTime): void {
    const { node, leader } = segment;
    const clock = clockAt(segment, leaderOf(segment), at);
    const hostUncertainty = leader === null ? none : hosts.uncertaintyBetween(node, leader);
    const { offsetUs, trueOffsetUs } = clock;
    if (offsetUs === null || trueOffsetUs === null) return;
    for (const boundKind of boundKinds) {
      const bound = boundKind.of(clock);
      if (bound === null) continue;
      boundKind.checked += 1;
      // The leader's offset to itself is zero by definition, and is no evidence.
      if (leader !== node) boundKind.ofFollowers += 1;
      if (isWithinBound({ offsetUs, trueOffsetUs, boundUs: minus(bound, hostUncertainty) })) boundKind.contained += 1;
      else {
        const of = leader === null ? [node] : [node, leader];
        const unsure = isWithinBound({ offsetUs, trueOffsetUs, boundUs: sum(bound, hostUncertainty) })
          ? { unsure: hostClockUncertainty(of, at, hostUncertainty) }
          : {};
        const message = `${observer.cluster.name(node)} reports an offset of ${formatOffset(offsetUs)} ${formatBound(bound)}, but the true offset is ${formatOffset(trueOffsetUs)}`;
        // A node cannot detect a clock jump or a wrong timestamp that is smaller than the message delays, so it keeps using replies from before that
        // fault.
        const or = { at, since: (segment.trueUs - boundKind.memory) as TrueTime, of, assumptions: clockAssumptions.bound };
        boundKind.findings.record({ at, since: segment.trueUs, of, or, ...unsure, description: message, proof: [segment] });
      }
    }
  }

  /** Checks all bounds at `at`, or only those that involve the clock of `about`. */
  function check(at: TrueTime, about?: NodeId): void {
    for (const segment of segments.values()) if (about === undefined || segment.node === about || segment.leader === about) checkSegment(segment, at);
  }
  /** Forgets the node's clock until it reports its next segment. */
  const forget = (node: NodeId): boolean => segments.delete(node);

  const on: EventHandlers = {
    'clock.line': (event, node, at) => {
      // Check both the end of the old segment and the start of the new one.
      check(at, node);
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
    /** The narrower bound gets a verdict only if some node has reported one. */
    verdicts: (at: TrueTime): readonly Verdict[] =>
      boundKinds
        .filter(({ checked }, i) => i === 0 || checked > 0)
        .flatMap(({ findings, invariant, ofFollowers }) => findings.verdicts(at, ofFollowers, summariseBound(invariant, tallyOf(invariant)))),
  };
}
