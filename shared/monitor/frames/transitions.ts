/** What has changed between two states of the cluster. The console's log, the terminal and the web UI announce it. */

import type { NodeState } from '../../core/node-state.ts';
import { termNumberOf } from '../../core/protocol.ts';
import { leadersOf } from './leaders.ts';
import type { NodeView, StateView } from './live-frames.ts';

export interface NodeTransition {
  readonly kind: 'node';
  readonly name: string;
  readonly before: NodeState;
  readonly state: NodeState;
}

/** A term is only its number here. */
export type Leadership =
  | { readonly kind: 'no-leader' }
  | { readonly kind: 'leader'; readonly name: string; readonly term?: string | undefined }
  | { readonly kind: 'split-brain'; readonly nodes: readonly NodeView[] };

export type Transition = NodeTransition | Leadership;

export function leadershipOf(state: StateView | undefined): Leadership {
  const nodes = leadersOf(state);
  if (nodes.length > 1) return { kind: 'split-brain', nodes };
  return state?.leader ? { kind: 'leader', name: state.leader, term: termNumberOf(state.term) } : { kind: 'no-leader' };
}

function keyOf(leadership: Leadership): string {
  if (leadership.kind === 'split-brain')
    return leadership.nodes.map(({ name, term }) => `${name} ${termNumberOf(term)}`).join();
  return leadership.kind === 'leader' ? `${leadership.name} ${leadership.term}` : '';
}

export const nodeTransitionsBetween = (before: StateView | undefined, after: StateView): readonly NodeTransition[] =>
  after.nodes.flatMap(({ name, state }) => {
    const earlier = before?.nodes.find((node) => node.name === name)?.state ?? state;
    return earlier === state ? [] : { kind: 'node', name, before: earlier, state };
  });

/** The leaders come last. If there is no earlier state, a leader counts as new. */
export function transitionsBetween(before: StateView | undefined, after: StateView): readonly Transition[] {
  const nodes = nodeTransitionsBetween(before, after);
  const leadership = leadershipOf(after);
  if (keyOf(leadership) === keyOf(leadershipOf(before))) return nodes;
  const former = after.nodes.find(({ name }) => name === before?.leader);
  // A node that has just restarted can win before the console hears from it.
  const hasUnseenLeader =
    leadership.kind === 'no-leader' && former?.up && former.leader !== null && former.leader !== former.name;
  return hasUnseenLeader ? nodes : [...nodes, leadership];
}
