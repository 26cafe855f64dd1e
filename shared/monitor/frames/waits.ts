/**
 * Who waits for what at the lock, and the sentences for it. `shared/monitor/lock/find-waits.ts` computes the answer,
 * which the web UI, `status` and the summary of `run` lay out. Nodes are given by their names.
 */
import type { NodeState } from '../../core/node-state.ts';
import { describeDuration } from '../../core/text/duration.ts';
import { formatAll } from '../../core/text/plural.ts';

/** A message that a running member needs and has not received. A coordinator waits even if it does not want to enter. */
export interface WaitView {
  readonly node: string;
  /** The textbook's name, such as `RELEASE`. */
  readonly message: string;
  /** The nodes that must send it. Empty for a token that is still travelling. */
  readonly from: readonly string[];
}

/** What keeps the lock from going on. `until` names the event that ends it. */
export type ObstacleView =
  /**
   * The lock needs `nodes`, which are all in `state`. `return`: they are paused or unreachable, and must run again.
   * `token`: the token is with them or was sent to them, and a leader must create a new one.
   */
  | {
      readonly until: 'restart' | 'return' | 'lease' | 'suspicion' | 'token';
      readonly nodes: readonly string[];
      readonly state: NodeState;
    }
  /** No coordinator runs. */
  | { readonly until: 'election' }
  /** A new coordinator grants nothing for `graceUs`. */
  | { readonly until: 'grace'; readonly coordinator: string; readonly graceUs: number }
  /** Nobody has entered for a while, although every node that the lock needs is running. */
  | { readonly until: 'message' };

export interface Waits {
  readonly waits: readonly WaitView[];
  readonly obstacle: ObstacleView | null;
  /** The member that has the token; `null` while the token is on its way or lost, and in a lock without one. */
  readonly tokenAt: string | null;
}

const maxNames = 4;
const formatNames = (names: readonly string[]): string =>
  names.length > maxNames ? `${names.length} nodes` : formatAll(names);

/** `GRANT from master`, or `the TOKEN`. */
export const describeAwaited = ({ message, from }: Omit<WaitView, 'node'>): string =>
  from.length === 0 ? `the ${message}` : `${message} from ${formatNames(from)}`;

/** One clause for all nodes that wait for the same, such as `kmc and mit wait for GRANT from master`. */
export const describeWaits = (waits: readonly WaitView[], tense: 'present' | 'past' = 'present'): readonly string[] =>
  [...Map.groupBy(waits, describeAwaited)].map(([awaited, group]) => {
    const verb = tense === 'past' ? 'waited' : group.length === 1 ? 'waits' : 'wait';
    return `${formatNames(group.map(({ node }) => node))} ${verb} for ${awaited}`;
  });

/** The nodes that the lock needs, and that do not run. */
export const absentNodesOf = (obstacle: ObstacleView | null | undefined): readonly string[] =>
  obstacle != null && 'nodes' in obstacle ? obstacle.nodes : [];

/** The waits for `nodes`, without their other senders. */
export const waitsFor = (waits: readonly WaitView[], nodes: readonly string[]): readonly WaitView[] =>
  waits
    .map((wait) => ({ ...wait, from: wait.from.filter((name) => nodes.includes(name)) }))
    .filter(({ from }) => from.length > 0);

/** What holds the lock up, as a sentence without its full stop. It does not give the state of an absent node. */
export function describeObstacle(obstacle: ObstacleView, waits: readonly WaitView[]): string {
  switch (obstacle.until) {
    case 'election':
      return 'The lock has no coordinator';
    case 'grace':
      return `${obstacle.coordinator} is a new coordinator, and grants nothing for ${describeDuration(obstacle.graceUs)}`;
    case 'message':
      return describeWaits(waits).join('; ') || 'Nodes wait, but nobody enters';
    case 'token':
      return obstacle.state === 'paused' || obstacle.state === 'unreachable'
        ? `The TOKEN is stuck at ${formatNames(obstacle.nodes)}`
        : `The TOKEN was lost with ${formatNames(obstacle.nodes)}`;
    default:
      return describeWaits(waitsFor(waits, obstacle.nodes)).join('; ');
  }
}

/** What ends the wait, as a sentence; empty if that is not known, or if the obstacle's clause says it. */
function describeEnding(obstacle: ObstacleView): string {
  const names = formatNames(absentNodesOf(obstacle));
  switch (obstacle.until) {
    case 'restart':
      return `No time-out ends this wait. A restart of ${names} does.`;
    case 'return':
      return `No time-out ends this wait. It ends when ${names} can answer again.`;
    case 'lease':
      return `The wait ends when the lease of ${names} expires.`;
    case 'suspicion':
      return `The wait ends when the failure detector suspects ${names}.`;
    case 'token':
      return 'The wait ends when a leader creates a new token.';
    case 'election':
      return 'The wait ends after a new leader is elected.';
    default:
      return '';
  }
}

/** The whole answer in up to three parts, each of whole sentences; none if nothing holds the lock up. */
export function explainWaits({ waits = [], obstacle }: Partial<Waits>): readonly string[] {
  if (obstacle == null) return [];
  const absent = absentNodesOf(obstacle);
  const state = 'state' in obstacle && obstacle.state !== 'running' ? obstacle.state : undefined;
  const which = state === undefined ? '' : `, which ${absent.length === 1 ? 'is' : 'are'} ${state}`;
  const others = obstacle.until === 'message' ? [] : waits.filter((wait) => waitsFor([wait], absent).length === 0);
  const rest = others.length === 0 ? '' : `${describeWaits(others).join('; ')}.`;
  return [`${describeObstacle(obstacle, waits)}${which}.`, rest, describeEnding(obstacle)].filter((one) => one !== '');
}
