/** Who talks to whom by design, so that the stage can draw those links stronger than the others: a star, or a ring. */

import type { HelloFrame, StateView } from '../../console/protocol/live-frames.ts';
import { algorithm } from '../text/algorithms.ts';

export type Pair = readonly [number, number];

type Running = Pick<StateView, 'setup'>;
type Known = Pick<HelloFrame, 'structure'> | undefined;

/** Whether the election or the lock that runs has this topology. */
export const runsOn = (topology: 'ring' | 'tree' | 'quorums', state: Running | undefined): boolean =>
  [state?.setup?.election, state?.setup?.mutex].some((name) => algorithm(name)?.topology === topology);

export function everyPair(ids: readonly number[]): readonly Pair[] {
  return ids.flatMap((a, i) => ids.slice(i + 1).map((b): Pair => [a, b]));
}

/** The ring runs by id, and closes; the star's centre leads, and devices read its clock too. */
export function structure({ nodes, leader, setup }: Pick<StateView, 'nodes' | 'leader' | 'setup'>): readonly Pair[] {
  const members = nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
  const ring = runsOn('ring', { setup }) && members.length > 2 ? members.map((id, i): Pair => [id, members[(i + 1) % members.length] as number]) : [];
  const centre = nodes.find(({ name }) => name === leader)?.id;
  const star =
    centre === undefined
      ? []
      : nodes.flatMap(({ id, role, up }): readonly Pair[] => (id === centre || role === 'ledger' || !up ? [] : [[centre, id]]));
  return [...ring, ...star];
}

/** The tree along which Raymond's token moves, where that lock runs. */
export const treeOf = (state: Running, hello: Known): readonly Pair[] => (runsOn('tree', state) ? (hello?.structure.tree ?? []) : []);

/** Whom a member asks before it enters, where Maekawa's lock runs: any two such sets have somebody in common, who lets one in at a time. */
export const quorumOf = (state: Running, hello: Known, member: number | undefined): readonly number[] =>
  runsOn('quorums', state) && member !== undefined ? (hello?.structure.quorums[member] ?? []) : [];
