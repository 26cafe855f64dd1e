/** Finds when the members of a cluster agreed on a leader, from the election events that they emitted. */

import { compareTerms, type NodeId, type Term } from '../../shared/core/protocol.ts';
import type { TrueTime } from '../../shared/core/time.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';

/** From `at` on, all members followed the leader of `term`. `term` is `undefined` if they did not agree. */
export interface AgreementChange {
  readonly at: TrueTime;
  readonly term: Term | undefined;
}

/** Returns each change in the agreement among `members`, ordered by true time. Events of other nodes are ignored. */
export function agreementChanges(
  events: readonly HistoryEvent[],
  members: ReadonlySet<NodeId>,
): readonly AgreementChange[] {
  const termByNode = new Map<NodeId, Term>();
  const changes: AgreementChange[] = [];
  for (const event of events.toSorted((a, b) => a.trueUs - b.trueUs)) {
    if (!members.has(event.node)) continue;
    if (event.kind === 'election.elected') termByNode.set(event.node, event.term);
    else if (event.kind === 'election.stepped-down') termByNode.delete(event.node);
    else continue;
    const term = commonTerm([...termByNode.values()], members.size);
    if (!isSameTerm(term, changes.at(-1)?.term)) changes.push({ at: event.trueUs, term });
  }
  return changes;
}

export interface Succession {
  readonly at: TrueTime;
  readonly term: Term;
}

/** Returns the first agreement on a leader that is one of `members` and has a term later than `oldTerm`. */
export function findSuccessor(
  events: readonly HistoryEvent[],
  members: ReadonlySet<NodeId>,
  oldTerm: Term,
): Succession | undefined {
  const agreed = agreementChanges(events, members).flatMap(({ at, term }) =>
    term === undefined ? [] : [{ at, term }],
  );
  return agreed.find(({ term }) => compareTerms(term, oldTerm) > 0 && members.has(term.node));
}

function commonTerm(terms: readonly Term[], size: number): Term | undefined {
  const [first] = terms;
  return terms.length === size && terms.every((term) => isSameTerm(term, first)) ? first : undefined;
}

const isSameTerm = (a: Term | undefined, b: Term | undefined): boolean =>
  a === undefined || b === undefined ? a === b : compareTerms(a, b) === 0;
