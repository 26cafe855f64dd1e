/**
 * Who waits for what at the lock. `shared/monitor/lock/find-waits.ts` computes the answer, and
 * `shared/monitor/sentences/waits.ts` words it. Nodes are given by their names.
 */
import type { Obstacle } from '../../algorithms/locks/explanation.ts';
import type { Purpose } from '../../core/descriptor.ts';
import type { NodeState } from '../../core/node-state.ts';
import type { LinkCommandName } from '../../runtime/faults/types.ts';

/** A message that a running member needs and has not received. A coordinator waits even if it does not want to enter. */
export interface WaitView {
  readonly node: string;
  /** The textbook's name, such as `RELEASE`. */
  readonly message: string;
  readonly purpose: Purpose;
  /** The nodes that must send it. Empty for a token that is still travelling. */
  readonly from: readonly string[];
  /** The neighbour through which the token must come, if the lock says so. */
  readonly via?: string;
}

/** `isCertain`: the event that `until` names will end the wait, unless the one fault is undone first. */
export type ObstacleView = Obstacle<string> & { readonly isCertain: boolean };

export interface Waits {
  readonly waits: readonly WaitView[];
  /** The members that have asked, and of which it is not known what they lack. */
  readonly otherWaits: readonly { readonly node: string; readonly forUs: number }[];
  readonly obstacle: ObstacleView | null;
  /** The member that has the token; `null` while the token is on its way or lost, and in a lock without one. */
  readonly tokenAt: string | null;
  /** The active faults: the members that do not run, and the kinds of link fault. */
  readonly absent: readonly { readonly node: string; readonly state: NodeState }[];
  readonly linkFaults: readonly LinkCommandName[];
}

/** Critical sections follow each other much faster than this. */
export const stallUs = 1_500_000;

/** The nodes that the lock needs, and that do not run. */
export const absentNodesOf = (obstacle: ObstacleView | null | undefined): readonly string[] =>
  obstacle != null && 'nodes' in obstacle ? obstacle.nodes : [];

/** The waits for `nodes`, without their other senders. */
export const waitsFor = (waits: readonly WaitView[], nodes: readonly string[]): readonly WaitView[] =>
  waits
    .map((wait) => ({ ...wait, from: wait.from.filter((name) => nodes.includes(name)) }))
    .filter(({ from }) => from.length > 0);

/** The waits for `node`, and those for the grant of a coordinator or arbiter that first needs its RELEASE. */
export function waitsBehind(waits: readonly WaitView[], node: string): readonly WaitView[] {
  const direct = waitsFor(waits, [node]);
  const granters = direct.filter(({ purpose }) => purpose === 'release').map((wait) => wait.node);
  const grants = waits.filter(({ purpose }) => purpose === 'grant' || purpose === 'lease');
  return [...direct, ...waitsFor(grants, granters)];
}
