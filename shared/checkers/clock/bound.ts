/**
 * `|offset - true offset| <= bound`, wherever a bound is claimed: the one that is sure, and the narrower one that rests on steady crystals;
 * as far as the true offset is known.
 *
 * Between two bends every clock, offset and bound is a straight line, so a claim that is true where a line begins and
 * where it ends was true at every instant between.
 */
import { remembered } from '../../clocks/estimation/steady-rates.ts';
import type { EventOf } from '../../history.ts';
import { type ClockAt, type ClockLine, clockAt, holds } from '../../oracle.ts';
import type { NodeId } from '../../protocol.ts';
import { format, formatBound, minus, none, sum, type TrueTime } from '../../time.ts';
import { type Hosts, withinHosts } from '../hosts.ts';
import type { Observer } from '../observer.ts';
import { clocks } from '../rests.ts';
import type { Fold } from '../rule.ts';
import type { Verdict } from '../verdict.ts';

export type Line = EventOf<'clock.line'>;
export type Lines = ReadonlyMap<NodeId, Line>;

export function bounds(observer: Observer, hosts: Hosts) {
  /** Which straight line each clock follows, as far as its node has told. Other rules are told of an event before, and find it as it was just then. */
  const lines = new Map<NodeId, Line>();
  /** The bounds that clocks claim, how old the exchanges may be that they rest on, and how many were judged. */
  const claims = [
    { findings: observer.findings('clock.bound', clocks.bound), of: ({ boundUs }: ClockAt) => boundUs, memory: none },
    { findings: observer.findings('clock.steady', clocks.steady), of: ({ steadyUs }: ClockAt) => steadyUs ?? null, memory: remembered },
  ].map((claim) => ({ ...claim, judged: 0, contained: 0, ofFollowers: 0 }));
  const leaderOf = ({ leader }: Line): ClockLine | undefined => (leader === null ? undefined : lines.get(leader));

  function judgeLine(line: Line, at: TrueTime): void {
    const { node, leader } = line;
    const clock = clockAt(line, leaderOf(line), at);
    const of = leader === null ? [node] : [node, leader];
    const apart = leader === null ? none : hosts.apart(node, leader);
    const { offsetUs, trueOffsetUs } = clock;
    if (offsetUs === null || trueOffsetUs === null) return;
    for (const claim of claims) {
      const bound = claim.of(clock);
      if (bound === null) continue;
      claim.judged += 1;
      // The leader's offset to itself is zero by definition, and is no evidence.
      if (leader !== node) claim.ofFollowers += 1;
      if (holds({ offsetUs, trueOffsetUs, boundUs: minus(bound, apart) })) claim.contained += 1;
      else {
        const unsure = holds({ offsetUs, trueOffsetUs, boundUs: sum(bound, apart) }) ? { unsure: withinHosts(of, at, apart) } : {};
        const says = `${observer.cluster.name(node)} claims ${format(offsetUs)} ${formatBound(bound)}, truly ${format(trueOffsetUs)}`;
        // A jump or a lie that is smaller than the delays contradicts nothing, and the exchanges before it are kept.
        const or = { at, since: (line.trueUs - claim.memory) as TrueTime, of, rests: clocks.bound };
        claim.findings.violated({ at, since: line.trueUs, of, or, ...unsure, says, proof: [line] });
      }
    }
  }

  /** Judges whatever is claimed at `at`, or only what has to do with the clock of `about`. */
  function judge(at: TrueTime, about?: NodeId): void {
    for (const line of lines.values()) if (about === undefined || line.node === about || line.leader === about) judgeLine(line, at);
  }
  /** The node tells of its clock no more; its next line is the first that is known. */
  const lost = (node: NodeId): boolean => lines.delete(node);

  const on: Fold = {
    'clock.line': (event) => {
      const { node, trueUs: at } = event;
      // Both the end of the old line and the start of the new one are judged.
      judge(at, node);
      lines.set(node, event);
      judge(at, node);
    },
    'node.stopped': ({ node, trueUs: at }) => {
      // What was claimed until now must have been true until now; afterwards nobody can tell.
      judge(at);
      lost(node);
    },
    'node.started': ({ node }) => lost(node),
  };
  return {
    on,
    lines: lines as Lines,
    judge,
    lost,
    /** The clock of `node` at `at`, as far as its lines tell. */
    at(node: NodeId, at: TrueTime): ClockAt | undefined {
      const line = lines.get(node);
      return line && clockAt(line, leaderOf(line), at);
    },
    /** Nothing is said of narrower claims where nobody makes any. */
    verdicts: (at: TrueTime): readonly Verdict[] =>
      claims
        .filter(({ judged }, i) => i === 0 || judged > 0)
        .flatMap(({ findings, judged, contained, ofFollowers }) =>
          findings.verdicts(at, ofFollowers, `${contained} of ${judged} readings contained`),
        ),
  };
}
