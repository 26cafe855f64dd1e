/** What a node is at, the weightiest first, and whether it leads: the bars of its lane at one instant. */
import type { NodeView } from '../../console/protocol/live-frames.ts';
import type { BarKind, Lanes } from '../history/lanes.ts';

export interface Standing {
  readonly is: 'down' | 'electing' | 'inside' | 'wanting' | 'leading' | 'idle';
  readonly leads: boolean;
}

/** A node that believes that it leads, leads: in a split network more than one does. */
export const isLeading = (node: NodeView | undefined): boolean => node?.up === true && node.leader === node.name;

/** A node that calls for an election and is told by nobody how it ended, since the leader stays, does not go on calling. */
const longestElectionUs = 3_000_000;

/** `sectionsUs` is the instant at which it is asked whether the node wants to enter or is inside. */
export function standingOf(lanes: Lanes, node: number, atUs: number, sectionsUs = atUs): Standing {
  const at = (kind: BarKind, us = atUs): boolean => lanes.at(node, kind, us) !== undefined;
  if (!at('up')) return { is: 'down', leads: false };
  const leads = at('leads');
  const calls = atUs - (lanes.at(node, 'election', atUs)?.fromUs ?? Number.NEGATIVE_INFINITY) < longestElectionUs;
  return { is: calls ? 'electing' : at('held', sectionsUs) ? 'inside' : at('wanted', sectionsUs) ? 'wanting' : leads ? 'leading' : 'idle', leads };
}
