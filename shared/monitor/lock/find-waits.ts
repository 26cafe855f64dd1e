/** The one answer to "who waits for what?", from the recorded facts of `facts.ts` and the states of the members. */
import type { MutexAlgorithm } from '../../algorithms/locks/config.ts';
import type { LockDescriptor } from '../../algorithms/locks/descriptor.ts';
import { locks } from '../../algorithms/locks/index.ts';
import { precedes } from '../../algorithms/locks/lock.ts';
import { pathBetween } from '../../algorithms/locks/raymond/trees.ts';
import { kindFor, type Purpose } from '../../core/descriptor.ts';
import { isSilent, type NodeState } from '../../core/node-state.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { ObstacleView, Waits } from '../frames/waits.ts';
import type { LockFacts, MemberFacts } from './facts.ts';

/** The cluster at the instant up to which the facts are known. */
export interface Moment {
  readonly atUs: number;
  readonly algorithm: MutexAlgorithm;
  readonly stateOf: (id: NodeId) => NodeState;
  readonly nameOf: (id: NodeId) => string;
}

interface Wait {
  readonly node: NodeId;
  readonly purpose: Purpose;
  readonly from: readonly NodeId[];
}

type Member = readonly [id: NodeId, facts: Readonly<MemberFacts>];

interface Context extends Moment {
  readonly facts: LockFacts;
  readonly lock: LockDescriptor;
  /** The members that run this lock, and those of them that want to enter. */
  readonly running: readonly Member[];
  readonly waiting: readonly Member[];
}

interface Found {
  readonly waits: readonly Wait[];
  readonly obstacle?: ObstacleView | undefined;
  readonly tokenAt?: NodeId | undefined;
}

/** Critical sections follow each other much faster than this. */
const stallUs = 1_500_000;

export function findWaits(facts: LockFacts, moment: Moment): Waits {
  const { algorithm, stateOf, nameOf } = moment;
  const lock = locks[algorithm];
  const running = [...facts.members].filter(
    ([id, own]) =>
      stateOf(id) === 'running' && own.isOpen && (own.algorithm === undefined || own.algorithm === algorithm),
  );
  const context = { ...moment, facts, lock, running, waiting: running.filter(([, { phase }]) => phase === 'wanted') };
  const { waits, obstacle, tokenAt } = finders[lock.basis](context);
  return {
    waits: waits.map(({ node, purpose, from }) => ({
      node: nameOf(node),
      message: messageNameOf(lock, purpose),
      from: from.map(nameOf),
    })),
    obstacle: obstacle ?? (isStalled(context) ? { until: 'message' } : null),
    tokenAt: tokenAt === undefined ? null : nameOf(tokenAt),
  };
}

/** `GRANT` for `central.grant`. */
const messageNameOf = (lock: LockDescriptor, purpose: Purpose): string =>
  (kindFor(lock, purpose) ?? purpose).replace(/^.*\./, '').toUpperCase();

/** How long a new coordinator grants nothing. */
export const graceOf = ({ config, members }: LockFacts, lock: LockDescriptor): number =>
  lock.maxWait?.(config, members.size, 0) ?? 0;

const isStalled = ({ facts, waiting, atUs }: Context): boolean =>
  facts.progressUs < atUs - stallUs &&
  waiting.some(([, { requestedUs }]) => requestedUs < atUs - stallUs) &&
  [...facts.members.values()].every(({ phase, isDown }) => isDown || phase !== 'held');

/** The obstacle of those `nodes` that do not run. A node that is down comes before one that may return by itself. */
function findAbsent(
  { stateOf, nameOf }: Context,
  nodes: readonly NodeId[],
  timeout?: 'lease' | 'suspicion' | 'token',
): ObstacleView | undefined {
  const state = (['down', 'starting', 'paused', 'unreachable'] as const).find((one) =>
    nodes.some((id) => stateOf(id) === one),
  );
  if (state === undefined) return undefined;
  const absent = [...new Set(nodes)].filter((id) => stateOf(id) === state).sort((a, b) => a - b);
  return { until: timeout ?? (isSilent(state) ? 'return' : 'restart'), nodes: absent.map(nameOf), state };
}

/** The member that has this arbiter's vote. After a restart of that member, the arbiter takes it back without an event. */
function voteHolderOf({ facts }: Context, { grant }: Readonly<MemberFacts>): NodeId | undefined {
  return grant !== undefined && (facts.members.get(grant.to)?.startedUs ?? 0) <= grant.atUs ? grant.to : undefined;
}

function findCoordinatorWaits(context: Context): Found {
  const { facts, lock, running, waiting, atUs, nameOf } = context;
  const hasLeases = kindFor(lock, 'lease') !== undefined;
  const coordinators = running.filter(([id, { leader }]) => leader === id);
  // A coordinator starts each term without a grant.
  const releases = coordinators.flatMap(([node, own]): readonly Wait[] => {
    const holder = (own.grant?.atUs ?? 0) >= own.termSinceUs ? own.grant?.to : undefined;
    return holder === undefined ? [] : [{ node, purpose: 'release', from: [holder] }];
  });
  const grants = waiting.flatMap(([node, { leader }]): readonly Wait[] =>
    leader === undefined || leader === node ? [] : [{ node, purpose: hasLeases ? 'lease' : 'grant', from: [leader] }],
  );
  const waits = [...releases, ...grants];
  const timeout = hasLeases ? 'lease' : facts.trustsDetector ? 'suspicion' : undefined;
  const holders = releases.flatMap(({ from }) => from);
  const absent = findAbsent(context, holders, timeout);
  if (absent !== undefined || waiting.length === 0) return { waits, obstacle: absent };
  if (coordinators.length === 0) return { waits, obstacle: { until: 'election' } };
  const graceUs = graceOf(facts, lock);
  const [fresh] = coordinators.find(([, { termSinceUs }]) => atUs < termSinceUs + graceUs) ?? [];
  return { waits, obstacle: fresh === undefined ? undefined : { until: 'grace', coordinator: nameOf(fresh), graceUs } };
}

function findPermissionWaits(context: Context): Found {
  const { facts, lock, running, waiting, stateOf } = context;
  const hasVotes = kindFor(lock, 'grant') !== undefined;
  const purpose = hasVotes ? 'grant' : 'reply';
  // The purposes of a program's messages are unknown.
  if (kindFor(lock, purpose) === undefined) return { waits: [] };
  const hasQueue = !hasVotes && kindFor(lock, 'release') !== undefined;
  const answers = waiting.flatMap(([node, own]): readonly Wait[] => {
    const peers = [...facts.members].filter(([id]) => id !== node);
    const isAhead = ([id, { phase, timestamp }]: Member): boolean =>
      phase !== 'idle' && precedes({ time: timestamp, node: id }, { time: own.timestamp, node });
    const isMissing = ([id]: Member): boolean => !(own.answers.get(id) ?? !own.blockedOn.includes(id));
    const isOwing = (peer: Member): boolean =>
      hasQueue && own.answers.get(peer[0]) === true && (isAhead(peer) || own.blockedOn.includes(peer[0]));
    return [
      { node, purpose, from: peers.filter(isMissing).map(([id]) => id) },
      { node, purpose: 'release', from: peers.filter(isOwing).map(([id]) => id) },
    ];
  });
  // An arbiter's wait matters only if it needs its own vote, or if the vote may never come back.
  const votes = running.flatMap(([node, own]): readonly Wait[] => {
    const holder = voteHolderOf(context, own);
    const matters = holder !== undefined && (own.phase === 'wanted' || stateOf(holder) !== 'running');
    return matters ? [{ node, purpose: 'release', from: [holder] }] : [];
  });
  const waits = [...answers.filter(({ from }) => from.length > 0), ...votes];
  const skips = lock.maySkipSuspects === true && facts.config.onCrash === 'suspect';
  const sendersOf = (some: readonly Wait[]): readonly NodeId[] => some.flatMap(({ from }) => from);
  const obstacle = facts.trustsDetector
    ? (findAbsent(context, sendersOf(answers), skips ? 'suspicion' : undefined) ??
      findAbsent(context, sendersOf(votes), 'suspicion'))
    : findAbsent(context, sendersOf(waits), skips ? 'suspicion' : undefined);
  return { waits, obstacle };
}

function findTokenWaits(context: Context): Found {
  const { facts, lock, waiting, stateOf, nameOf } = context;
  const { token, members } = facts;
  const waitOf = (node: NodeId, from: readonly NodeId[] = []): Wait => ({ node, purpose: 'token', from });
  if (token === undefined) return { waits: waiting.map(([node]) => waitOf(node)) };
  const { at, status, atUs } = token;
  const hasRestarted = status === 'refused' || (members.get(at)?.startedUs ?? 0) > atUs;
  if (hasRestarted || stateOf(at) !== 'running')
    return {
      waits: waiting.map(([node]) => waitOf(node)),
      obstacle: { until: 'token', nodes: [nameOf(at)], state: stateOf(at) },
    };
  const tokenAt = status === 'arrived' ? at : undefined;
  const waits = waiting
    .filter(([node]) => node !== tokenAt)
    .map(([node]) => waitOf(node, lock.topology === 'tree' ? findGap(context, node, at) : []));
  const gaps = waits.flatMap(({ from }) => from);
  return { waits, obstacle: findAbsent(context, gaps), tokenAt };
}

/**
 * In a tree, the token must pass every node on its way. Until its neighbour suspects a crashed node, the token may still
 * be sent there, and be replaced on the other side.
 */
function findGap({ facts: { config, members }, stateOf }: Context, node: NodeId, tokenAt: NodeId): readonly NodeId[] {
  const path = pathBetween(config.tree, [...members.keys()], tokenAt, node);
  const index = path.findIndex((id) => stateOf(id) !== 'running');
  const [neighbour, gap] = index > 0 ? path.slice(index - 1) : [];
  return neighbour !== undefined && gap !== undefined && members.get(neighbour)?.suspects.has(gap) ? [gap] : [];
}

const finders: Readonly<Record<LockDescriptor['basis'], (context: Context) => Found>> = {
  coordinator: findCoordinatorWaits,
  permission: findPermissionWaits,
  token: findTokenWaits,
};
