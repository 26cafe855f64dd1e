/** A node's most important activity at one instant, and whether it is a leader. Both are read from its bars in services/web/history/lanes.ts. */
import type { NodeView, StateView } from '../../console/protocol/live-frames.ts';
import type { BarKind, Lanes } from '../history/lanes.ts';

export interface NodeActivity {
  readonly is: 'down' | 'electing' | 'inside' | 'wanting' | 'leading' | 'idle';
  readonly leads: boolean;
}

/** Whether the node believes that it is the leader. In a partitioned network, several nodes may. */
export const isLeading = (node: NodeView | undefined): boolean => node?.up === true && node.leader === node.name;

export const leadersOf = (state: Pick<StateView, 'nodes'> | undefined): readonly NodeView[] => state?.nodes.filter(isLeading) ?? [];

/** Limits how long a node is shown as electing. If the leader stays the same, the node that started the election gets no result. */
const maxElectionUs = 3_000_000;

/** Like `activityOf`, but the displayed state decides whether the node is up and whether it leads, as it does for the header. */
export function shownActivityOf(node: NodeView | undefined, lanes: Lanes, atUs: number, sectionsUs = atUs): NodeActivity['is'] {
  if (!node?.up) return 'down';
  const { is } = activityOf(lanes, node.id, atUs, sectionsUs);
  if (is === 'electing' || is === 'inside' || is === 'wanting') return is;
  return isLeading(node) ? 'leading' : 'idle';
}

/** `sectionsUs` is the instant used for the node's critical section state. */
export function activityOf(lanes: Lanes, node: number, atUs: number, sectionsUs = atUs): NodeActivity {
  const hasBar = (kind: BarKind, us = atUs): boolean => lanes.at(node, kind, us) !== undefined;
  if (!hasBar('up')) return { is: 'down', leads: false };
  const leads = hasBar('leads');
  const isElecting = atUs - (lanes.at(node, 'election', atUs)?.fromUs ?? Number.NEGATIVE_INFINITY) < maxElectionUs;
  return {
    is: isElecting ? 'electing' : hasBar('held', sectionsUs) ? 'inside' : hasBar('wanted', sectionsUs) ? 'wanting' : leads ? 'leading' : 'idle',
    leads,
  };
}
