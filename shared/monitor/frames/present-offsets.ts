/** The offsets of all clocks from one origin. Offsets from each node's own leader would hide a split of the cluster. */
import { leadersOf } from './leaders.ts';
import type { NodeView, StateView } from './live-frames.ts';

export interface PresentOffsets {
  /** The origin. Unless exactly one node leads, it is the mean of the clocks. */
  readonly leader: NodeView | undefined;
  /** The true offset of each running clock, by id. A clock that is ahead has a positive one. */
  readonly offsetsUs: ReadonlyMap<number, number>;
}

export function presentOffsetsOf(state: Pick<StateView, 'nodes'>): PresentOffsets {
  const leaders = leadersOf(state).filter(({ clock }) => clock.errorUs !== null);
  const leader = leaders.length === 1 ? leaders[0] : undefined;
  const running = state.nodes.flatMap(({ id, role, clock: { errorUs } }) =>
    role === 'ledger' || errorUs === null ? [] : { id, errorUs },
  );
  const originUs = leader?.clock.errorUs ?? running.reduce((sum, { errorUs }) => sum + errorUs, 0) / running.length;
  return { leader, offsetsUs: new Map(running.map(({ id, errorUs }) => [id, errorUs - originUs])) };
}
