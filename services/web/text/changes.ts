import { termNumberOf } from '../../../shared/core/protocol.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { formatTermNumber } from '../../../shared/monitor/sentences/format.ts';

export function transitionsBetween(before: StateView, after: StateView): readonly string[] {
  const changed = after.nodes.filter(({ name, state }) =>
    before.nodes.some((earlier) => earlier.name === name && earlier.state !== state),
  );
  return [...changed.map(({ name, state }) => `${name} is ${state}`), ...leaderTransitions(before, after)];
}

function leaderTransitions(before: StateView, { leader, term, nodes }: StateView): readonly string[] {
  if (before.leader === leader && termNumberOf(before.term) === termNumberOf(term)) return [];
  if (leader !== null) return [`${leader} is the leader, term ${formatTermNumber(term)}`];
  const former = nodes.find(({ name }) => name === before.leader);
  // A node that has just restarted can win before the console hears from it.
  return former?.up && former.leader !== null && former.leader !== former.name ? [] : ['There is no leader'];
}
