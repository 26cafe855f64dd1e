/**
 * A node's most important activity at one instant. It is read from the node's bars in
 * services/web/data/history/lanes.ts. A bar is the time span of one activity, such as leading or holding the lock.
 */

import { isLeading } from '../../../../shared/monitor/frames/leaders.ts';
import type { NodeView } from '../../../../shared/monitor/frames/live-frames.ts';
import type { BarKind, Lanes } from '../history/lanes.ts';

export type NodeActivity = 'down' | 'electing' | 'inside' | 'wanting' | 'leading' | 'idle';

/**
 * Limits how long a node is shown as electing. If the leader stays the same, the node that started the election records
 * no event that ends it.
 */
const maxElectionUs = 3_000_000;

/**
 * Like `activityOf`, but `node` (from the displayed snapshot) decides whether the node is up and whether it leads. The
 * page header uses the same snapshot, so the two agree.
 */
export function shownActivityOf(
  node: NodeView | undefined,
  lanes: Lanes,
  atUs: number,
  sectionsUs = atUs,
): NodeActivity {
  if (!node?.up) return 'down';
  const is = activityOf(lanes, node.id, atUs, sectionsUs);
  if (is === 'electing' || is === 'inside' || is === 'wanting') return is;
  return isLeading(node) ? 'leading' : 'idle';
}

/** Whether the node wants or holds the lock is read at `sectionsUs`. Everything else is read at `atUs`. */
export function activityOf(lanes: Lanes, node: number, atUs: number, sectionsUs = atUs): NodeActivity {
  const hasBar = (kind: BarKind, us = atUs): boolean => lanes.at(node, kind, us) !== undefined;
  if (!hasBar('up')) return 'down';
  if (atUs - (lanes.at(node, 'election', atUs)?.fromUs ?? Number.NEGATIVE_INFINITY) < maxElectionUs) return 'electing';
  if (hasBar('held', sectionsUs)) return 'inside';
  if (hasBar('wanted', sectionsUs)) return 'wanting';
  return hasBar('leads') ? 'leading' : 'idle';
}
