/** The state of the cluster at a time without a snapshot, as far as the bars and the curves give it. */

import { leadersOf, newestLeaderOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { HelloFrame, NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Setups } from '../../../../shared/monitor/frames/setups.ts';
import { unknownClock } from '../../../../shared/monitor/snapshot.ts';
import type { Curves } from './curves.ts';
import { drawnBarAt, knowsBarsAt } from './drawn-bars.ts';
import { retentionUs } from './series.ts';
import { faultsAt, type StateSource, stateAfterStop } from './state-at.ts';

/** What the pictures need, with or without a snapshot. */
export type KnownState = Pick<StateView, 'nodes' | 'leader' | 'setup' | 'faults'>;

/** `nodes` has only those whose state is known. Whom a follower follows, and what it estimates, is never known. */
export interface PartialState extends KnownState {
  /** Since when all waits and critical sections are known; `undefined` if some of this instant may be missing. */
  readonly lockSinceUs: number | undefined;
}

interface Source extends StateSource {
  readonly curves: Curves;
  readonly setups: Setups;
}

/** The bars are complete only for the last minutes before `nowUs`. */
export function partialStateAt(
  source: Source,
  cluster: HelloFrame['cluster'],
  atUs: number,
  nowUs: number,
): PartialState {
  const { lanes, curves, setups } = source;
  const setup = setups.setupAt(atUs) ?? null;
  if (atUs < nowUs - retentionUs) return { nodes: [], leader: null, setup, faults: [], lockSinceUs: undefined };
  const sample = curves.at(atUs);
  const nodes = cluster.flatMap(({ id, name, role }, column): readonly NodeView[] => {
    if (!knowsBarsAt(source, id, atUs)) return [];
    const up = drawnBarAt(source, id, 'up', atUs) !== undefined;
    const leads = drawnBarAt(source, id, 'leads', atUs);
    const points = up ? sample?.points[column] : undefined;
    return [
      {
        id,
        name,
        role,
        state: up ? 'running' : stateAfterStop(source, { id, name }, atUs),
        up,
        leader: leads === undefined ? null : name,
        term: leads?.term ?? null,
        incarnation: null,
        clock: points ? { ...unknownClock, errorUs: points.errorUs, driftPpm: points.driftPpm } : unknownClock,
        mutex: null,
      },
    ];
  });
  const knowsMembers = cluster.every(({ id, role }) => role !== 'member' || lanes.knows(id, atUs));
  return {
    nodes: withTrueOffsets(nodes),
    leader: newestLeaderOf({ nodes })?.name ?? null,
    setup,
    faults: faultsAt(source, atUs),
    lockSinceUs: knowsMembers ? lanes.lockSinceUs(atUs) : undefined,
  };
}

function withTrueOffsets(nodes: readonly NodeView[]): readonly NodeView[] {
  const [leader, rival] = leadersOf({ nodes });
  const leaderUs = leader?.clock.errorUs;
  if (leaderUs == null || rival !== undefined) return nodes;
  return nodes.map((node) =>
    node.clock.errorUs === null
      ? node
      : { ...node, clock: { ...node.clock, trueOffsetFromLeaderUs: node.clock.errorUs - leaderUs } },
  );
}
