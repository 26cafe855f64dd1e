/**
 * Maekawa's quorums. Any two quorums intersect, and the common member lets only one of the two nodes enter at a time.
 *
 * A grid has width ceil(sqrt(n)) and is filled row by row; a quorum is a row plus a column. The last row may be short,
 * but two quorums still intersect: if node A's row is too short to reach node B's column, then B's row is full and
 * crosses A's column.
 *
 * A finite projective plane of order q has n = q(q + 1) + 1 points. Each line has q + 1 points, and any two lines meet
 * in one point. These are the smallest possible quorums (Maekawa 1985).
 */

import { type NodeId, nodeId } from '../../../core/protocol.ts';

type Quorums = readonly (readonly NodeId[])[];
/** A grid for any number of members, a finite projective plane for 7 or 13 members, or an explicit list. */
export type QuorumChoice = 'grid' | 'plane' | Quorums;

/** One quorum for each member, in the order of the members. */
export function quorumsOf(choice: QuorumChoice, members: readonly NodeId[]): Quorums {
  if (choice === 'grid') return gridQuorums(members);
  return choice === 'plane' ? planeQuorums(members) : validateQuorums(choice, members);
}

function gridQuorums(members: readonly NodeId[]): Quorums {
  const width = Math.ceil(Math.sqrt(members.length));
  const row = (i: number): number => Math.floor(i / width);
  return members.map((_, i) => members.filter((__, j) => row(i) === row(j) || i % width === j % width));
}

/** The lines of each plane, by number of points. Line i contains point i. */
const planeLines: Readonly<Record<number, readonly (readonly number[])[]>> = {
  7: [
    [0, 1, 2],
    [1, 3, 5],
    [2, 3, 6],
    [3, 0, 4],
    [4, 1, 6],
    [5, 2, 4],
    [6, 0, 5],
  ],
  // A perfect difference set: modulo 13, the differences of 0, 1, 3 and 9 give each number from 1 to 12 once (Singer
  // 1938).
  13: Array.from({ length: 13 }, (_, i) => [0, 1, 3, 9].map((d) => (i + d) % 13)),
};

function planeQuorums(members: readonly NodeId[]): Quorums {
  const found = planeLines[members.length];
  if (found === undefined) throw new Error(`a projective plane needs 7 or 13 members, not ${members.length}`);
  return found.map((line) => members.filter((_, i) => line.includes(i)));
}

function validateQuorums(quorums: Quorums, members: readonly NodeId[]): Quorums {
  if (quorums.length !== members.length)
    throw new Error(
      `each member needs one quorum, but there are ${quorums.length} quorums for ${members.length} members`,
    );
  const nonMembers = quorums.flat().filter((id) => !members.includes(id));
  if (nonMembers.length > 0)
    throw new Error(`the quorums contain nodes that are not members: ${nonMembers.join(', ')}`);
  const disjoint = quorums.flatMap((a, i) => quorums.slice(i + 1).filter((b) => !a.some((id) => b.includes(id))));
  if (disjoint.length > 0 || quorums.some((quorum) => quorum.length === 0))
    throw new Error('two quorums have no member in common');
  return quorums;
}

/** The mean quorum size among `n` nodes, including the node itself. */
export function quorumSize(choice: QuorumChoice, n: number): number {
  const sizes = quorumsOf(
    choice,
    Array.from({ length: n }, (_, i) => nodeId(i + 1)),
  ).map((quorum) => quorum.length);
  return sizes.reduce((a, b) => a + b, 0) / sizes.length;
}
