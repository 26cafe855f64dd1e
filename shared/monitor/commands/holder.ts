/**
 * The target `holder` of `kill`. An entry is too short to aim at, so the command chooses a member, lets it enter, and
 * kills it inside. The console and the cluster that is simulated in a browser both choose here.
 */
import { findNode, foldName, type NamedNode } from '../../core/text/names.ts';
import type { NodeView, StateView } from '../frames/live-frames.ts';
import { explainWaits } from '../sentences/waits.ts';

type Cluster = Pick<StateView, 'nodes' | 'mutex' | 'leader'>;

export const holderWord = 'holder';

/** A node that is named `holder` keeps its name. */
export const meansHolder = (nodes: readonly NamedNode[], text: string | number | undefined): boolean =>
  foldName(`${text}`) === holderWord && findNode(nodes, holderWord) === undefined;

/** How long the command waits for an entry, in microseconds. A very busy machine can need more than ten seconds. */
export const entryWithinUs = 20_000_000;
/** A critical section this long can be seen, so the user means the member that is inside now. */
export const visibleSectionUs = 1_000_000;

/** The members that cannot enter before a node restarts or runs again, also because they wait for such a member. */
function findBlocked({ mutex }: Cluster): ReadonlySet<string> {
  const { waits = [], obstacle } = mutex ?? {};
  if (obstacle?.until !== 'restart' && obstacle?.until !== 'return') return new Set();
  const blocked = new Set(obstacle.nodes);
  // The loop also visits the names that it adds.
  for (const name of blocked) for (const { node, from } of waits) if (from.includes(name)) blocked.add(node);
  return blocked;
}

/**
 * The members that may still enter, the best choice first. The leader comes last, because its crash would also start an
 * election.
 */
export function listCandidates(state: Cluster): readonly NodeView[] {
  const blocked = findBlocked(state);
  const rankOf = ({ name, mutex }: NodeView): number =>
    name === state.leader ? 3 : ['held', 'wanted', 'idle'].indexOf(mutex?.state ?? 'idle');
  return state.nodes
    .filter(({ role, up, name, mutex }) => role === 'member' && up && (mutex?.state === 'held' || !blocked.has(name)))
    .sort((a, b) => rankOf(a) - rankOf(b));
}

/** The error of a command that has found no member inside. */
export function explainNoHolder(state: Cluster): string {
  if (state.mutex === null) return 'no mutual exclusion algorithm is running';
  if (state.nodes.every(({ role, up }) => role !== 'member' || !up)) return 'no member answers';
  const found =
    listCandidates(state).length === 0 ? 'nobody can enter' : `nobody has entered within ${entryWithinUs / 1e6} s`;
  const why = explainWaits(state.mutex).join(' ');
  return why === '' ? found : `${found}. ${why}`;
}
