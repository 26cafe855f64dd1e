/**
 * Finds every node that believes that it leads, or that it holds the lock. A state's `leader` names only the one with
 * the newest term, so it does not show a split brain.
 */

import { isSilent } from '../../core/node-state.ts';
import { compareTerms, parseTerm } from '../../core/protocol.ts';
import { absentNodesOf, waitsFor } from '../facts/waits.ts';
import type { NodeView, StateView } from './live-frames.ts';

/** Whether the node believes that it is the leader. In a partitioned network, several nodes may. */
export const isLeading = (node: NodeView | undefined): boolean => node?.up === true && node.leader === node.name;

export const leadersOf = (state: Pick<StateView, 'nodes'> | undefined): readonly NodeView[] =>
  state?.nodes.filter(isLeading) ?? [];

/** The cluster's leader. A node that is down or has stepped down is none, even if its followers still believe so. */
export const newestLeaderOf = (state: Pick<StateView, 'nodes'>): NodeView | undefined =>
  leadersOf(state).reduce<NodeView | undefined>(withHigherTerm, undefined);

function withHigherTerm(a: NodeView | undefined, b: NodeView): NodeView {
  const termA = parseTerm(a?.term ?? '');
  const termB = parseTerm(b.term ?? '');
  return a !== undefined && termA !== undefined && (termB === undefined || compareTerms(termA, termB) > 0) ? a : b;
}

export type Members = Pick<StateView, 'nodes' | 'mutex'>;

/** A running node's own state is newer than the list of holders, but a silent node has none. */
export const holdersOf = ({ nodes, mutex }: Members): readonly string[] =>
  nodes
    .filter((node) => (isSilent(node.state) ? mutex?.holders.includes(node.name) : node.mutex?.state === 'held'))
    .map(({ name }) => name);

/** The member that does not run, and whose grant the coordinator has not taken back. */
export function granteeOf({ mutex }: Pick<StateView, 'mutex'>): string | undefined {
  const { waits = [], obstacle } = mutex ?? {};
  const isAwaited = (name: string): boolean => waitsFor(waits, [name]).some(({ purpose }) => purpose === 'release');
  return absentNodesOf(obstacle).find(isAwaited);
}
