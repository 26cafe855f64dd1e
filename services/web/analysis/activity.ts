/** A node's most important activity at one instant, and whether it is a leader. Both are read from its bars in services/web/history/lanes.ts. */
import type { NodeView } from '../../console/protocol/live-frames.ts';
import type { BarKind, Lanes } from '../history/lanes.ts';

export interface NodeActivity {
  readonly is: 'down' | 'electing' | 'inside' | 'wanting' | 'leading' | 'idle';
  readonly leads: boolean;
}

/** Whether the node believes that it is the leader. In a partitioned network, several nodes may. */
export const isLeading = (node: NodeView | undefined): boolean => node?.up === true && node.leader === node.name;

/** Limits how long a node is shown as electing. If the leader stays the same, the node that started the election gets no result. */
const maxElectionUs = 3_000_000;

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
