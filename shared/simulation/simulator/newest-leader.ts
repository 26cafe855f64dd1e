import { compareTerms, type NodeId, type Term } from '../../core/protocol.ts';
import type { Process } from './process.ts';

interface Leader {
  readonly id: NodeId;
  readonly name: string;
  readonly term: Term;
}

/** The member with the newest term, among the `processes` that consider themselves the leader. */
export function findNewestLeader(processes: readonly Process[]): Leader | undefined {
  const leaders = processes.flatMap(({ spec: { id, name }, state }): readonly Leader[] => {
    if (state?.role !== 'member') return [];
    const { leader, term } = state.election.leadership;
    return leader === id && term !== undefined ? [{ id, name, term }] : [];
  });
  return leaders.toSorted((a, b) => compareTerms(b.term, a.term))[0];
}
