/** The two waits of a real node that depend on whether it has run before. The simulator takes them as they are set. */
import { longest, milliseconds, seconds, shortest } from '../../shared/core/time.ts';
import type { NodeConfig } from '../../shared/runtime/node/node.ts';
import type { RestoredState } from './state.ts';

/**
 * Shortens `settle`, the wait before the first clock correction. The wait lets the user see the initial offsets, but a
 * restarted node joins a cluster that is already synchronised.
 */
const configForRestart = (node: NodeConfig): NodeConfig => {
  const settle = shortest(node.berkeley.settle, milliseconds(200));
  return { ...node, cristian: { ...node.cristian, settle }, berkeley: { ...node.berkeley, settle } };
};

/**
 * On a first start, lengthens the time for which the node listens for a leader before it starts an election. The whole
 * cluster is starting, and the nodes must connect first.
 */
const configForFirstStart = (node: NodeConfig): NodeConfig => {
  if (node.election === undefined) return node;
  const listen = longest(node.election.listen, shortest(node.berkeley.settle, seconds(1)));
  return { ...node, election: { ...node.election, listen } };
};

export const configForStart = (node: NodeConfig, found: RestoredState['found']): NodeConfig =>
  found === 'nothing' ? configForFirstStart(node) : configForRestart(node);
