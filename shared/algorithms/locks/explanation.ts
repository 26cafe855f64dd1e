/**
 * How a lock explains who waits for what. An explanation reads what the members have recorded, and takes no part in the
 * algorithm. It is optional: of a lock without one, the views say only who has asked, for how long, and who is down.
 */
import type { Purpose } from '../../core/descriptor.ts';
import { isSilent, type NodeState } from '../../core/node-state.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';
import type { LockOptions } from './options.ts';

export interface Explanation {
  findWaits(cluster: ClusterRecord): FoundWaits;
  /** How long a new coordinator grants nothing. */
  graceOf?(options: LockOptions): Duration;
  /** Whether a token that goes directly from `from` to `to` has left out `node`. */
  isSkipped?(node: NodeId, from: NodeId, to: NodeId): boolean;
}

/** What the present process of a member has recorded. A member that is down keeps its last record. */
export interface MemberRecord {
  readonly id: NodeId;
  readonly phase: 'idle' | 'wanted' | 'held';
  /** The Lamport time of its last request. */
  timestamp: number;
  readonly leader: NodeId | undefined;
  readonly suspects: ReadonlySet<NodeId>;
  /** For each peer that it has asked in this wait, whether the answer has arrived. */
  readonly answers: Map<NodeId, boolean>;
  /** The peers that have started after it, until it has heard from the new process and has then asked it. */
  readonly restartedPeers: Map<NodeId, 'unheard' | 'heard'>;
  /** The Lamport time of the last request that it has received from each peer. */
  readonly requests: Map<NodeId, number | undefined>;
  /** The suspected peers that it says it needs. A request to such a peer may never have been sent. */
  blockedOn: readonly NodeId[];
  /** The last grant that it has sent, until that comes back. */
  grant: GrantRecord | undefined;
}

export interface GrantRecord {
  readonly to: NodeId;
  /** What has happened since: its sender has accepted a new term, has suspected `to`, or `to` has restarted. */
  readonly since: Set<'term' | 'suspicion' | 'restart'>;
}

export interface TokenRecord {
  /** The member that has the token, or to which `from` has sent it. */
  readonly at: NodeId;
  readonly from: NodeId | undefined;
  /** `lost`: it was with an earlier process of that member, or was sent to one. */
  readonly status: 'sent' | 'arrived' | 'lost';
}

/** The cluster at one instant. */
export interface ClusterRecord {
  readonly options: LockOptions & { readonly onCrash: 'block' | 'suspect' };
  /** Whether a node treats a suspected peer as crashed, and takes back what it has given to that peer. */
  readonly trustsDetector: boolean;
  /** In order of their ids: all members, those that run this lock, and those of them that want to enter. */
  readonly members: readonly Readonly<MemberRecord>[];
  readonly running: readonly Readonly<MemberRecord>[];
  readonly waiting: readonly Readonly<MemberRecord>[];
  /** The running member that all running members follow, if there is one. */
  readonly leader: NodeId | undefined;
  /** The leader of a cluster without an election. */
  readonly fixedLeader: NodeId | undefined;
  /** Whether the running members keep their leader, or elect one without a command. */
  readonly willHaveLeader: boolean;
  readonly token: TokenRecord | undefined;
  stateOf(id: NodeId): NodeState;
  /** How long the member's lock has run in its present term. */
  termAgeOf(id: NodeId): Duration;
}

/** A message that `node` needs from each node in `from`. `via` is the neighbour through which a token must come. */
export interface Wait {
  readonly node: NodeId;
  readonly purpose: Purpose;
  readonly from: readonly NodeId[];
  readonly via?: NodeId | undefined;
}

/** What keeps the lock from going on. `until` names the event that the lock needs next, and `N` identifies a node. */
export type Obstacle<N = NodeId> =
  /**
   * The lock needs `nodes`, which are all in `state`. `return`: they are paused or unreachable, and must run again.
   * `token`: the token is with them or was sent to them, and a leader must create a new one. `fixedLeader` is present
   * if the lock needs the leader, which does not run, and which no election can replace.
   */
  | {
      readonly until: 'restart' | 'return' | 'lease' | 'suspicion' | 'token';
      readonly nodes: readonly N[];
      readonly state: NodeState;
      readonly fixedLeader?: N;
    }
  /** No coordinator runs. */
  | { readonly until: 'election' }
  /** A new coordinator grants nothing for `graceUs`. */
  | { readonly until: 'grace'; readonly coordinator: N; readonly graceUs: number }
  /** Nobody has entered for a while, and no other obstacle is known. */
  | { readonly until: 'message' };

export interface FoundWaits {
  readonly waits: readonly Wait[];
  readonly obstacle?: Obstacle | undefined;
  /** Whether the obstacle's event would end the wait, if at most one member is absent and nothing else is wrong. */
  readonly isEnough?: boolean;
  readonly tokenAt?: NodeId | undefined;
}

export const sendersOf = (waits: readonly Wait[]): readonly NodeId[] => waits.flatMap(({ from }) => from);

/** The obstacle of those `nodes` that do not run. A node that is down comes before one that may return by itself. */
export function findAbsent(
  { stateOf }: ClusterRecord,
  nodes: readonly NodeId[],
  timeout?: 'lease' | 'suspicion',
): Extract<Obstacle, { state: NodeState }> | undefined {
  const state = (['down', 'starting', 'paused', 'unreachable'] as const).find((one) =>
    nodes.some((id) => stateOf(id) === one),
  );
  if (state === undefined) return undefined;
  const absent = [...new Set(nodes)].filter((id) => stateOf(id) === state).sort((a, b) => a - b);
  return { until: timeout ?? (isSilent(state) ? 'return' : 'restart'), nodes: absent, state };
}

/** The peers whose answer to its request a waiting member lacks. */
export const findUnanswered = (
  { members }: ClusterRecord,
  { id: self, answers, blockedOn }: Readonly<MemberRecord>,
): readonly NodeId[] =>
  members.map(({ id }) => id).filter((id) => id !== self && !(answers.get(id) ?? !blockedOn.includes(id)));
