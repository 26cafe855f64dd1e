/**
 * The one answer to "who waits for what?". The lock's own explanation reads the recorded facts. This file adds what is
 * true of every lock: who has asked, which faults are active, and whether the end of a wait is certain.
 */

import type { MutexAlgorithm } from '../../algorithms/locks/config.ts';
import type { ClusterRecord, FoundWaits, Obstacle, Wait } from '../../algorithms/locks/explanation.ts';
import { locks } from '../../algorithms/locks/index.ts';
import { kindFor } from '../../core/descriptor.ts';
import type { NodeState } from '../../core/node-state.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';
import type { LinkCommandName } from '../../runtime/faults/types.ts';
import { stallUs, type Waits } from '../facts/waits.ts';
import { isGrant, type LockFacts, type MemberFacts } from './facts.ts';

/** The cluster at the instant up to which the facts are known. */
export interface Moment {
  readonly atUs: number;
  readonly algorithm: MutexAlgorithm;
  readonly linkFaults: readonly LinkCommandName[];
  readonly stateOf: (id: NodeId) => NodeState;
  readonly nameOf: (id: NodeId) => string;
}

interface Cluster extends ClusterRecord {
  readonly members: readonly Readonly<MemberFacts>[];
  readonly waiting: readonly Readonly<MemberFacts>[];
}

export function findWaits(facts: LockFacts, moment: Moment): Waits {
  const { atUs, algorithm, linkFaults, stateOf, nameOf } = moment;
  const lock = locks[algorithm];
  const cluster = createRecord(facts, moment);
  const found: FoundWaits = lock.explanation?.findWaits(cluster) ?? { waits: [] };
  const obstacle = found.obstacle ?? (isStalled(facts, cluster, atUs) ? { until: 'message' } : undefined);
  const isCertain = found.isEnough === true && linkFaults.length === 0 && isOtherwiseHealthy(facts, cluster);
  const waits = found.waits.filter((wait) => !isPremature(wait, found.waits));
  const explained = new Set(waits.map(({ node }) => node));
  return {
    waits: waits.map(({ node, purpose, from, via }) => ({
      node: nameOf(node),
      message: (kindFor(lock, purpose) ?? purpose).replace(/^.*\./, '').toUpperCase(),
      purpose,
      from: from.map(nameOf),
      ...(via !== undefined && { via: nameOf(via) }),
    })),
    otherWaits: cluster.waiting
      .filter(({ id }) => !explained.has(id))
      .map(({ id, requestedUs }) => ({ node: nameOf(id), forUs: atUs - requestedUs })),
    obstacle: obstacle ? { ...withNames(obstacle, nameOf), isCertain: isCertain && obstacle === found.obstacle } : null,
    tokenAt: found.tokenAt === undefined ? null : nameOf(found.tokenAt),
    absent: cluster.members
      .map(({ id }) => ({ node: nameOf(id), state: stateOf(id) }))
      .filter(({ state }) => state !== 'running'),
    linkFaults: [...new Set(linkFaults)],
  };
}

/** No RELEASE is due from a member that still waits for the GRANT. Both waits together would look like a deadlock. */
const isPremature = ({ node, purpose, from: [holder] }: Wait, all: readonly Wait[]): boolean =>
  purpose === 'release' &&
  all.some((wait) => wait.node === holder && isGrant(wait.purpose) && wait.from.includes(node));

function createRecord(facts: LockFacts, { atUs, algorithm, stateOf }: Moment): Cluster {
  const { config, election } = facts;
  const members = [...facts.members.values()];
  const running = members.filter(
    (one) =>
      stateOf(one.id) === 'running' && one.isOpen && (one.algorithm === undefined || one.algorithm === algorithm),
  );
  const leader = running.find(({ id, leader }) => leader === id && running.every((one) => one.leader === id))?.id;
  const canElect = election?.begins === 'auto' && election.algorithm !== 'program';
  const lacksMajority = election?.mode === 'safe' && 2 * running.length <= members.length;
  return {
    options: config,
    trustsDetector: config.onCrash === 'suspect' && config.links === 'perfect',
    members,
    running,
    waiting: running.filter(({ phase }) => phase === 'wanted'),
    leader,
    fixedLeader: election === undefined ? members.at(-1)?.id : undefined,
    willHaveLeader: !lacksMajority && (leader !== undefined || canElect),
    token: facts.tokens.find((id) => stateOf(id) === 'running'),
    stateOf,
    termAgeOf: (id) => (atUs - (facts.members.get(id)?.termSinceUs ?? 0)) as Duration,
  };
}

const isStalled = ({ progressUs }: LockFacts, { members, waiting }: Cluster, atUs: number): boolean =>
  progressUs < atUs - stallUs &&
  waiting.some(({ requestedUs }) => requestedUs < atUs - stallUs) &&
  members.every(({ phase, isDown }) => isDown || phase !== 'held');

/** At most one member is absent, none of its messages is still on its way, and the others do not suspect each other. */
function isOtherwiseHealthy({ config }: LockFacts, { members, running, stateOf }: Cluster): boolean {
  const absent = members.filter(({ id }) => stateOf(id) !== 'running');
  return (
    config.links === 'perfect' &&
    absent.length <= 1 &&
    absent.length + running.length === members.length &&
    absent.every(({ inTransit }) => inTransit.size === 0) &&
    running.every(({ suspects }) => [...suspects].every((id) => stateOf(id) !== 'running'))
  );
}

function withNames(obstacle: Obstacle, nameOf: Moment['nameOf']): Obstacle<string> {
  if (obstacle.until === 'grace') return { ...obstacle, coordinator: nameOf(obstacle.coordinator) };
  if (!('nodes' in obstacle)) return obstacle;
  const { nodes, fixedLeader, ...rest } = obstacle;
  return { ...rest, nodes: nodes.map(nameOf), ...(fixedLeader !== undefined && { fixedLeader: nameOf(fixedLeader) }) };
}
