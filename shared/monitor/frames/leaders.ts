/**
 * Finds every node that believes that it leads. A state's `leader` names only the one with the newest term, so it does
 * not show a split brain.
 */

import { compareTerms, parseTerm, termNumberOf } from '../../core/protocol.ts';
import { formatAll } from '../../core/text/plural.ts';
import type { NodeView, StateView } from './live-frames.ts';

/** Whether the node believes that it is the leader. In a partitioned network, several nodes may. */
export const isLeading = (node: NodeView | undefined): boolean => node?.up === true && node.leader === node.name;

export const leadersOf = (state: Pick<StateView, 'nodes'> | undefined): readonly NodeView[] =>
  state?.nodes.filter(isLeading) ?? [];

/** The cluster's leader. A node that is down or has stepped down is none, even if its followers still believe so. */
export const newestLeaderOf = (state: Pick<StateView, 'nodes'>): NodeView | undefined =>
  leadersOf(state).reduce<NodeView | undefined>(withHigherTerm, undefined);

function withHigherTerm(a: NodeView | undefined, b: NodeView): NodeView {
  const [termA, termB] = [parseTerm(a?.term ?? ''), parseTerm(b.term ?? '')];
  return a !== undefined && termA !== undefined && (termB === undefined || compareTerms(termA, termB) > 0) ? a : b;
}

export const describeWinners = (names: readonly string[]): string => `${formatAll(names) || 'no node'} won`;

/**
 * Describes a split brain, such as `2 leaders: mit (term 2), master (term 1)`. Returns `undefined` if at most one node
 * leads.
 */
export function describeSplitBrain(state: Pick<StateView, 'nodes'>): string | undefined {
  const leaders = leadersOf(state).map(({ name, term }) => `${name} (term ${termNumberOf(term) ?? '-'})`);
  return leaders.length < 2 ? undefined : `${leaders.length} leaders: ${leaders.join(', ')}`;
}
