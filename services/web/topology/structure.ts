/** The logical topology of the running algorithms (a star, ring, tree or quorums), so that the web UI can highlight those links. */

import type { HelloFrame, StateView } from '../../console/protocol/live-frames.ts';
import { findAlgorithm } from '../text/algorithms.ts';

export type Pair = readonly [number, number];

type WithSetup = Pick<StateView, 'setup'>;
type WithStructure = Pick<HelloFrame, 'structure'> | undefined;

/** Whether the running election or lock algorithm uses this topology. */
export const usesTopology = (topology: 'ring' | 'tree' | 'quorums', state: WithSetup | undefined): boolean =>
  [state?.setup?.election, state?.setup?.mutex].some((name) => findAlgorithm(name)?.topology === topology);

export function everyPair(ids: readonly number[]): readonly Pair[] {
  return ids.flatMap((a, i) => ids.slice(i + 1).map((b): Pair => [a, b]));
}

/** Returns the links of the ring, in order of id, and of the star around the leader. The star includes devices, which read the leader's clock. */
export function algorithmLinks({ nodes, leader, setup }: Pick<StateView, 'nodes' | 'leader' | 'setup'>): readonly Pair[] {
  const members = nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
  const ring =
    usesTopology('ring', { setup }) && members.length > 2 ? members.map((id, i): Pair => [id, members[(i + 1) % members.length] as number]) : [];
  const centre = nodes.find(({ name }) => name === leader)?.id;
  const star =
    centre === undefined
      ? []
      : nodes.flatMap(({ id, role, up }): readonly Pair[] => (id === centre || role === 'ledger' || !up ? [] : [[centre, id]]));
  return [...ring, ...star];
}

/** Returns the edges of the token's tree, if Raymond's algorithm is running. */
export const treeOf = (state: WithSetup, hello: WithStructure): readonly Pair[] => (usesTopology('tree', state) ? (hello?.structure.tree ?? []) : []);

/** Returns a member's quorum, if Maekawa's algorithm is running. Any two quorums share a member, which grants one request at a time. */
export const quorumOf = (state: WithSetup, hello: WithStructure, member: number | undefined): readonly number[] =>
  usesTopology('quorums', state) && member !== undefined ? (hello?.structure.quorums[member] ?? []) : [];
