/**
 * The logical topology of the running algorithms (a star, ring, tree or quorums), so that the web UI can highlight
 * those links.
 */

import type { HelloFrame, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { findAlgorithm } from '../../../../shared/monitor/sentences/algorithms.ts';

export type Pair = readonly [number, number];

type WithSetup = Pick<StateView, 'setup'>;
type WithStructure = Pick<HelloFrame, 'structure'> | undefined;

/** Whether the running election or lock algorithm uses this topology. */
export const usesTopology = (topology: 'ring' | 'tree' | 'quorums', state: WithSetup | undefined): boolean =>
  [state?.setup?.election, state?.setup?.mutex].some((name) => findAlgorithm(name)?.topology === topology);

export function everyPair(ids: readonly number[]): readonly Pair[] {
  return ids.flatMap((a, i) => ids.slice(i + 1).map((b): Pair => [a, b]));
}

/**
 * Returns the members' ids in the order of each ring in use. An election's ring can have any order, and a lock's ring
 * is in order of id.
 */
export function ringsOf(
  state: WithSetup | undefined,
  hello: Pick<HelloFrame, 'cluster' | 'ring'> | undefined,
): readonly (readonly number[])[] {
  const ids = (hello?.cluster ?? []).flatMap(({ id, role }) => (role === 'member' ? [id] : [])).sort((a, b) => a - b);
  if (ids.length < 3) return [];
  const ifRing = (name: string | null | undefined, order: readonly number[]) =>
    findAlgorithm(name)?.topology === 'ring' ? [order] : [];
  const rings = [...ifRing(state?.setup?.election, hello?.ring ?? ids), ...ifRing(state?.setup?.mutex, ids)];
  return rings.filter((ring, i) => ring.join() !== rings[i - 1]?.join());
}

/** Returns the link from each member of a ring to its successor. */
export const ringLinks = (ring: readonly number[]): readonly Pair[] =>
  ring.map((id, i) => [id, ring[(i + 1) % ring.length] as number]);

/** Returns the star around the leader. It includes devices, which read the leader's clock. */
export function starLinks({ nodes, leader }: Pick<StateView, 'nodes' | 'leader'>): readonly Pair[] {
  const centre = nodes.find(({ name }) => name === leader)?.id;
  return centre === undefined
    ? []
    : nodes.flatMap(({ id, role, up }): readonly Pair[] =>
        id === centre || role === 'ledger' || !up ? [] : [[centre, id]],
      );
}

/** Returns the edges of the token's tree, if Raymond's algorithm is running. */
export const treeOf = (state: WithSetup | undefined, hello: WithStructure): readonly Pair[] =>
  usesTopology('tree', state) ? (hello?.structure.tree ?? []) : [];

/**
 * Returns a member's quorum, if Maekawa's algorithm is running. Any two quorums share a member, which grants one
 * request at a time.
 */
export const quorumOf = (
  state: WithSetup | undefined,
  hello: WithStructure,
  member: number | undefined,
): readonly number[] =>
  usesTopology('quorums', state) && member !== undefined ? (hello?.structure.quorums[member] ?? []) : [];
