/**
 * Finds every node that believes that it leads, or that it holds the lock. A state's `leader` names only the one with
 * the newest term, so it does not show a split brain.
 */

import type { Severity } from '../../checkers/standing.ts';
import { isSilent } from '../../core/node-state.ts';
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

/**
 * Describes a split brain, such as `2 leaders: mit (term 2), master (term 1)`. Returns `undefined` if at most one node
 * leads.
 */
export function describeSplitBrain(state: Pick<StateView, 'nodes'>): string | undefined {
  const leaders = leadersOf(state).map(({ name, term }) => `${name} (term ${termNumberOf(term) ?? '-'})`);
  return leaders.length < 2 ? undefined : `${leaders.length} leaders: ${leaders.join(', ')}`;
}

type Members = Pick<StateView, 'nodes' | 'mutex'>;

/** A running node's own state is newer than the list of holders, but a silent node has none. */
export const holdersOf = ({ nodes, mutex }: Members): readonly string[] =>
  nodes
    .filter((node) => (isSilent(node.state) ? mutex?.holders.includes(node.name) : node.mutex?.state === 'held'))
    .map(({ name }) => name);

export const describeOverlap = (holders: readonly string[]): string =>
  `${formatAll(holders)} hold the lock at the same time`;

/**
 * Two leaders, or two holders of the lock. A state shows them before any verdict does, because the checks run behind
 * it and allow an election to finish. No summary may be green while `findRivals` finds any.
 */
export interface Rivals {
  readonly part: 'lock' | 'election';
  /** The invariant that is violated, or soon will be. */
  readonly rule: string;
  /** Says what is true, and when that becomes a violation. */
  readonly text: string;
  readonly tone: Severity;
}

type Checked = Members & Pick<StateView, 'verdicts' | 'setup'>;

function findHolders(state: Members): readonly Rivals[] {
  const holders = holdersOf(state);
  const text = `${describeOverlap(holders)}. That violates mutual exclusion.`;
  return holders.length < 2 ? [] : [{ part: 'lock', rule: 'mutex.exclusion', text, tone: 'bad' }];
}

function findLeaders({ nodes, verdicts, setup }: Checked): readonly Rivals[] {
  const leaders = leadersOf({ nodes }).map(({ name }) => name);
  if (leaders.length < 2) return [];
  const isSafe = setup?.mode === 'safe';
  const rule = isSafe ? 'election.one-lease' : 'election.one-leader';
  const condition = isSafe ? 'two of them hold a lease' : 'it lasts longer than an election may take';
  const isViolated = verdicts.some((one) => one.rule === rule && one.ongoing !== undefined);
  const text = `${formatAll(leaders)} are leaders at the same time. That is a violation${isViolated ? ', because' : ' if'} ${condition}.`;
  return [{ part: 'election', rule, text, tone: isViolated ? 'bad' : 'warn' }];
}

/** The more serious come first. */
export const findRivals = (state: Checked): readonly Rivals[] => [...findHolders(state), ...findLeaders(state)];

/** The verdicts without those that still say "holds" about a rule that has rivals. */
export function withoutOutdated(state: Checked): StateView['verdicts'] {
  const rules = findRivals(state).map(({ rule }) => rule);
  return state.verdicts.filter(({ rule, verdict }) => !rules.includes(rule) || !['holds', 'at-risk'].includes(verdict));
}
