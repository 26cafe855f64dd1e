/**
 * Builds the view of the last election: its initiators, the crashed nodes, the winner, and the actual and expected
 * message counts.
 */

import { type Limits, totalDelivered } from '../checkers/election/counts.ts';
import type { FinishedElection } from '../checkers/election/tracker.ts';
import type { Verdict } from '../checkers/verdict.ts';
import { formatTerm, type NodeId } from '../core/protocol.ts';
import type { ElectionView, LimitsView } from './frames/live-frames.ts';
import type { NodeRecord } from './nodes/node-record.ts';

export function toElectionView(
  election: FinishedElection,
  nodes: readonly NodeRecord[],
  verdict: Verdict,
): ElectionView {
  const nameOf = (id: NodeId): string => nodes.find((node) => node.id === id)?.name ?? `${id}`;
  const expectedByKind = new Map(Object.entries(election.expected));
  const isProgram = election.algorithm === 'program';
  const withoutFormula = isProgram ? anyCount : noneExpected;
  const messages = Object.entries(election.messages).map(([kind, counted]) => {
    const { attempted, delivered: arrived } = expectedByKind.get(kind) ?? {
      attempted: withoutFormula,
      delivered: withoutFormula,
    };
    return [
      kind,
      { ...counted, expected: { attempted: toLimitsView(attempted), delivered: toLimitsView(arrived) } },
    ] as const;
  });
  return {
    algorithm: election.algorithm,
    mode: election.mode,
    initiators: election.initiators.map(nameOf),
    crashed: election.crashed.map(nameOf),
    winners: election.winners.map(({ node }) => nameOf(node)),
    leader: election.term === null ? null : nameOf(election.term.node),
    term: election.term === null ? null : formatTerm(election.term),
    beganUs: election.began,
    durationUs: election.lasted,
    messages: Object.fromEntries(messages),
    sent: election.sent,
    delivered: election.delivered,
    late: election.late.length,
    ...(election.isPartial && { isPartial: true }),
    expected: toLimitsView(isProgram ? anyCount : totalDelivered(election.expected)),
    verdict,
  };
}

/**
 * The limits for a message kind that has no formula for its expected count. An election without faults sends no message
 * of such a kind.
 */
const noneExpected: Limits = { least: 0, most: 0 };
const anyCount: Limits = { least: 0, most: Number.POSITIVE_INFINITY };
const toLimitsView = ({ least, most }: Limits): LimitsView => ({ least, most: Number.isFinite(most) ? most : null });
