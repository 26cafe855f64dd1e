/** Who holds the lock, and who waits for what. `lockstep status` loads this, so it imports no algorithm. */
import type { NodeState } from '../../core/node-state.ts';
import { describeDuration } from '../../core/text/duration.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import type { LinkCommandName } from '../../runtime/faults/types.ts';
import { absentNodesOf, type ObstacleView, type Waits, type WaitView, waitsFor } from '../facts/waits.ts';

/** The same as `isSilent`, whose module `lockstep status` would otherwise load at every start. */
const canReturn = (state: NodeState): boolean => state === 'paused' || state === 'unreachable';

const maxNames = 4;
const maxClauses = 4;
const formatNames = (names: readonly string[]): string =>
  names.length > maxNames ? `${names.length} nodes` : formatAll(names);

/** `grantee` is a member that does not run, and whose grant the coordinator has not taken back. */
export function describeHolders(names: readonly string[], { isPast = false, grantee = '' } = {}): string {
  const who = formatNames(names) || 'Nobody';
  if (names.length > 1)
    return isPast ? `${who} held the lock at the same time` : `${who} hold the lock at the same time`;
  if (isPast) return `${who} held the lock`;
  return names.length === 0 && grantee !== '' ? `The lock is still granted to ${grantee}` : `${who} holds the lock`;
}

/** `kmc and mit are waiting` */
export function describeQueue(names: readonly string[], { isPast = false, nobody = 'nobody' } = {}): string {
  const who = formatNames(names) || nobody;
  if (names.length > 1) return isPast ? `${who} were waiting` : `${who} are waiting`;
  return isPast ? `${who} was waiting` : `${who} is waiting`;
}

/** `GRANT from master`, or `the TOKEN`. */
export const describeAwaited = ({ message, from }: Pick<WaitView, 'message' | 'from'>): string =>
  from.length === 0 ? `the ${message}` : `${message} from ${formatNames(from)}`;

const verbs = {
  present: ['is waiting', 'are waiting'],
  past: ['waited', 'waited'],
} as const;
type Tense = keyof typeof verbs;

/** One clause for all nodes that wait for the same, such as `kmc and mit are waiting for GRANT from master`. */
export function describeWaits(waits: readonly WaitView[], tense: Tense = 'present'): readonly string[] {
  const groups = [...Map.groupBy(waits, describeAwaited)];
  const verbOf = (count: number): string => verbs[tense][count === 1 ? 0 : 1];
  const told = groups.slice(0, maxClauses);
  const named = new Set(told.flatMap(([, group]) => group.map(({ node }) => node)));
  const { size } = new Set(waits.map(({ node }) => node).filter((node) => !named.has(node)));
  return [
    ...told.map(
      ([awaited, group]) => `${formatNames(group.map(({ node }) => node))} ${verbOf(group.length)} for ${awaited}`,
    ),
    ...(size === 0 ? [] : [`${pluralise(size, 'more node')} ${verbOf(size)}`]),
  ];
}

/** Who waits, as a sentence; empty if nobody does. */
export function describeWaiting({ waits = [], otherWaits = [] }: Partial<Waits>): string {
  const longest = describeDuration(Math.max(0, ...otherWaits.map(({ forUs }) => forUs)));
  const names = formatNames(otherWaits.map(({ node }) => node));
  const others =
    otherWaits.length === 1
      ? `${names} has waited for the lock for ${longest}`
      : `${names} have waited for the lock for up to ${longest}`;
  const clauses = [...describeWaits(waits), ...(otherWaits.length === 0 ? [] : [others])];
  return clauses.length === 0 ? '' : `${clauses.join('; ')}.`;
}

export const describeTransit = (link: readonly [from: string, to: string] | undefined): string =>
  link === undefined ? '' : `A message from ${link[0]} to ${link[1]} is still on its way.`;

/** What holds the lock up, as a sentence without its full stop. It does not give the state of an absent node. */
export function describeObstacle(obstacle: ObstacleView, waits: readonly WaitView[]): string {
  switch (obstacle.until) {
    case 'election':
      return 'The lock has no coordinator';
    case 'grace':
      return `${obstacle.coordinator} is a new coordinator, and grants nothing for ${describeDuration(obstacle.graceUs)}`;
    case 'message':
      return 'Nodes wait, but nobody enters';
    case 'token':
      return canReturn(obstacle.state)
        ? `The TOKEN is stuck at ${formatNames(obstacle.nodes)}`
        : `The TOKEN was lost with ${formatNames(obstacle.nodes)}`;
    default:
      return (
        describeWaits(waitsFor(waits, obstacle.nodes)).join('; ') || `The lock needs ${formatNames(obstacle.nodes)}`
      );
  }
}

/** What ends the wait, as a sentence; empty if the obstacle's clause says it. */
function describeEnding(obstacle: ObstacleView, absent: Waits['absent']): string {
  // Only one member is absent, or the end would not be certain.
  const [{ node = '', state = 'down' } = {}] = absent;
  if (obstacle.until === 'restart' || obstacle.until === 'return' || 'fixedLeader' in obstacle)
    return `There is no timeout. The wait will end only when ${node} ${canReturn(state) ? 'can answer again' : 'restarts'}.`;
  switch (obstacle.until) {
    case 'lease':
      return `The wait ends when the lease of ${node} expires.`;
    case 'suspicion':
      return `The wait ends when the failure detector suspects ${node}.`;
    case 'token':
      return 'The wait ends when a leader creates a new token.';
    case 'election':
      return 'The wait ends after a new leader is elected.';
    default:
      return '';
  }
}

const activeLinkFaults: Readonly<Partial<Record<LinkCommandName, string>>> = {
  partition: 'the network is partitioned',
  delay: 'links delay messages',
  lose: 'links lose messages',
  burst: 'links lose bursts of messages',
  duplicate: 'links duplicate messages',
  reorder: 'links reorder messages',
  corrupt: 'links corrupt messages',
  hold: 'links hold messages back',
};

/** `Active faults: kmc is down; the network is partitioned.` Empty if there are none but those of the `named` nodes. */
export function describeFaults(
  { absent = [], linkFaults = [] }: Partial<Waits>,
  named: readonly string[] = [],
): string {
  if (linkFaults.length === 0 && absent.every(({ node }) => named.includes(node))) return '';
  const nodes = [...Map.groupBy(absent, ({ state }) => state)].map(
    ([state, group]) => `${formatNames(group.map(({ node }) => node))} ${group.length === 1 ? 'is' : 'are'} ${state}`,
  );
  const clauses = [...nodes, ...linkFaults.flatMap((verb) => activeLinkFaults[verb] ?? [])];
  return `Active ${absent.length + linkFaults.length === 1 ? 'fault' : 'faults'}: ${clauses.join('; ')}.`;
}

/** The whole answer in a few parts, each of whole sentences; none if nothing holds the lock up. */
export function explainWaits(lock: Partial<Waits>): readonly string[] {
  const { waits = [], obstacle } = lock;
  if (obstacle == null) return [];
  const needed = absentNodesOf(obstacle);
  const state = 'state' in obstacle && obstacle.state !== 'running' ? obstacle.state : undefined;
  const which = state === undefined ? '' : `, which ${needed.length === 1 ? 'is' : 'are'} ${state}`;
  const clause = describeObstacle(obstacle, waits);
  const rest = describeWaiting({ ...lock, waits: waits.filter((wait) => waitsFor([wait], needed).length === 0) });
  const ending = obstacle.isCertain
    ? describeEnding(obstacle, lock.absent ?? [])
    : describeFaults(lock, which === '' ? [] : needed);
  // Only the wait in the clause is known to have no timeout. The other nodes may get in without the absent one.
  const isEndless = obstacle.isCertain && (obstacle.until === 'restart' || obstacle.until === 'return');
  return [
    obstacle.until === 'message' && rest !== '' ? '' : `${clause}${which}.`,
    isEndless ? '' : rest,
    'fixedLeader' in obstacle ? `There is no election, so no node replaces the leader, ${obstacle.fixedLeader}.` : '',
    ending,
    isEndless ? rest : '',
  ].filter((part) => part !== '');
}
