/**
 * Says whether the true clocks of the running members and devices agree, are coming together, or are stuck.
 * `shared/runtime/sentences/clock-agreement.ts` words the answer. Times are in microseconds.
 */

import { minInSyncUs, panicLimit, usualErrorUs } from '../core/correction-policy.ts';
import { median } from '../core/maths.ts';
import type { ClockLimits } from './clock-limits.ts';
import type { ClockRecord } from './clock-record.ts';
import type { Slew } from './oracle.ts';

/** The drift of a frozen clock, in ppm. */
export const frozenPpm = -1_000_000;

export interface ClockFacts extends ClockRecord {
  /** `null` if the node does not run. */
  readonly errorUs: number | null;
  readonly driftPpm: number | null;
  readonly status: string;
  readonly slew?: Slew | undefined;
}

interface NodeFacts {
  readonly name: string;
  readonly role: string;
  readonly clock: ClockFacts;
}

interface RunningNode extends NodeFacts {
  readonly clock: ClockFacts & { readonly errorUs: number };
}

/** The console's state has these fields. */
export interface ClusterClocks {
  readonly leader: string | null;
  readonly setup: { readonly clock: string; readonly sync?: 'on' | 'off' } | null;
  readonly clockLimits: Pick<ClockLimits, 'inSyncUs' | 'slewPpm'>;
  readonly nodes: readonly NodeFacts[];
}

/** The clock of `node` is `distanceUs` from that of `from`, or from the group's time if that is `null`. */
export interface Distance {
  readonly node: string;
  readonly distanceUs: number;
  readonly from: string | null;
}

/** The clock of `node` is wrong. It `refuses` its correction, is `refused` by a right clock, or is only `far` from one. */
interface WrongClock extends Distance {
  readonly reason: 'refuses' | 'refused' | 'far';
  readonly remedy: 'restart';
  readonly isLeader: boolean;
  /** The members that could give `node` a wrong time again. They and `node` must all be down before one restarts. */
  readonly together: readonly string[];
}

/** `node` is the one to repair. */
export type Obstacle =
  | WrongClock
  | { readonly reason: 'frozen'; readonly remedy: 'thaw'; readonly node: string }
  | { readonly reason: 'jumping'; readonly remedy: 'steady'; readonly node: string; readonly byUs: number }
  | { readonly reason: 'alone'; readonly remedy: 'second-member'; readonly node: string };

/** Two obstacles have the same key if they differ only in their amounts. */
export const keyOfObstacle = (obstacle: Obstacle): string =>
  [obstacle.reason, obstacle.node, ...(obstacle.remedy === 'restart' ? obstacle.together : [])].join();

/**
 * The console logs this as JSON, so its keys must stay. `spreadUs` is the largest difference between two clocks. Unlike
 * the state's `spreadUs`, it counts the devices.
 */
export type Agreement = { readonly spreadUs: number } & (
  | { readonly kind: 'no-member' | 'too-few' | 'agree' }
  /** The clocks have drifted apart since the user stopped their synchronisation. */
  | { readonly kind: 'stopped' }
  /** Names the clock that needs the most time. */
  | ({ readonly kind: 'converging'; readonly neededUs: number } & Distance)
  | ({ readonly kind: 'stuck' } & Obstacle)
  /** Names the farthest clock, or the farthest of those that wait. Nothing shows yet whether the clocks will come together. */
  | ({ readonly kind: 'apart'; readonly reason: 'awaits-correction' | 'not-known' } & Distance)
);

/** The clocks are coming together if their slews bring them closer within this time. */
const horizonUs = 10_000_000;
/** The next corrections may move the clocks by this much, because no reading is exact. */
const marginUs = minInSyncUs / 2;

/** The largest difference between the known values, or 0. */
export function spreadOf(errorsUs: readonly (number | null)[]): number {
  const known = errorsUs.filter((us) => us !== null);
  return known.length === 0 ? 0 : Math.max(...known) - Math.min(...known);
}

export const keepsJumping = ({ strobeUs = 0 }: ClockRecord, inSyncUs: number): boolean => Math.abs(strobeUs) > inSyncUs;
export const listRunning = ({ nodes }: ClusterClocks): readonly RunningNode[] =>
  nodes.filter((node): node is RunningNode => node.role !== 'ledger' && node.clock.errorUs !== null);

export const errorOf = ({ clock }: RunningNode): number => clock.errorUs;
/** The error that a clock will have at the end of its slew. */
export const targetOf = (node: RunningNode): number => errorOf(node) + (node.clock.slew?.pendingUs ?? 0);
const isMember = ({ role }: RunningNode): boolean => role === 'member';
const findLargest = (nodes: readonly RunningNode[], sizeOf: (node: RunningNode) => number): RunningNode =>
  nodes.reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a));
const measureDistance = (node: RunningNode, from: RunningNode): Distance => ({
  node: node.name,
  distanceUs: Math.abs(errorOf(node) - errorOf(from)),
  from: from.name,
});
const gapBetween = (a: RunningNode, b: RunningNode): number => Math.abs(targetOf(a) - targetOf(b));
/** Of two clocks that are beyond the panic limit, at most one is near any third clock. */
const isNear = (a: RunningNode, b: RunningNode): boolean => gapBetween(a, b) <= panicLimit / 2;

export function judgeClocks(cluster: ClusterClocks): Agreement {
  const running = listRunning(cluster);
  const leader = running.find(({ name }) => name === cluster.leader);
  const isBerkeley = cluster.setup?.clock === 'berkeley';
  const { inSyncUs, slewPpm } = cluster.clockLimits;
  const spreadUs = spreadOf(running.map(errorOf));
  const stuck = (obstacle: Obstacle): Agreement => ({ kind: 'stuck', spreadUs, ...obstacle });

  // Devices keep the time that they last got, but nothing keeps them together.
  if (!running.some(isMember)) return { kind: 'no-member', spreadUs };
  const isAlone = isBerkeley && running.filter(isMember).length === 1;
  if (isAlone && leader?.clock.awaitsMember && leader.clock.status === 'unknown')
    return stuck({ reason: 'alone', remedy: 'second-member', node: leader.name });
  if (running.length < 2) return { kind: 'too-few', spreadUs };
  const [fault] = running.flatMap(({ name: node, clock }): readonly Obstacle[] => {
    if (clock.driftPpm === frozenPpm) return [{ reason: 'frozen', remedy: 'thaw', node }];
    return keepsJumping(clock, inSyncUs)
      ? [{ reason: 'jumping', remedy: 'steady', node, byUs: clock.strobeUs ?? 0 }]
      : [];
  });
  if (fault === undefined && spreadUs <= inSyncUs) return { kind: 'agree', spreadUs };
  if (cluster.setup?.sync === 'off') return { kind: 'stopped', spreadUs };
  // A clock that runs normally again could follow a wrong one, or be averaged with it. So the wrong one comes first,
  // unless the jumps are so large that they decide which one that is.
  const hasLargeJumps = running.some(({ clock }) => Math.abs(clock.strobeUs ?? 0) > usualErrorUs);
  const obstacle = hasLargeJumps ? fault : (findWrongClock(running, leader, fault !== undefined) ?? fault);
  if (obstacle !== undefined) return stuck(obstacle);

  const groupUs = findGroupTime(running, leader, isBerkeley, inSyncUs);
  const offsetOf = (node: RunningNode): number => Math.abs(errorOf(node) - groupUs);
  const distanceOf = (node: RunningNode): Distance => {
    if (leader !== undefined && node !== leader && offsetOf(leader) <= inSyncUs) return measureDistance(node, leader);
    if (offsetOf(node) <= spreadUs) return { node: node.name, distanceUs: offsetOf(node), from: null };
    // No clock has the group's time yet, so the distance to it says nothing about the spread.
    return measureDistance(
      node,
      findLargest(running, (other) => Math.abs(errorOf(other) - errorOf(node))),
    );
  };

  const rateOf = (node: RunningNode): number => {
    const { pendingUs = 0, ratePpm = slewPpm } = node.clock.slew ?? {};
    // A Berkeley leader that is far off begins its fast slew with its next round.
    const willHasten = isBerkeley && node === leader && Math.abs(pendingUs) > 2 * inSyncUs;
    return Math.max(willHasten ? slewPpm : 1, ratePpm) / 1e6;
  };
  const errorLaterOf = (node: RunningNode): number => {
    const reachUs = rateOf(node) * horizonUs;
    return errorOf(node) + Math.max(-reachUs, Math.min(reachUs, node.clock.slew?.pendingUs ?? 0));
  };
  const laterUs = spreadOf(running.map(errorLaterOf));
  const slewTimeOf = (node: RunningNode): number => Math.abs(node.clock.slew?.pendingUs ?? 0) / rateOf(node);
  const slewingUs = Math.min(horizonUs, Math.max(...running.map(slewTimeOf)));
  const driftUs = (spreadOf(running.map(({ clock }) => clock.driftPpm)) * slewingUs) / 1e6;
  // A clock that slews towards a wrong time will be sent back.
  const haveOneTarget = spreadOf(running.map(targetOf)) <= Math.max(inSyncUs, spreadUs / 2);
  if (haveOneTarget && laterUs + driftUs + marginUs < spreadUs) {
    const timeNeededBy = (node: RunningNode): number => offsetOf(node) / rateOf(node);
    const far = running.filter((node) => offsetOf(node) > inSyncUs / 2);
    const last = findLargest(far, timeNeededBy);
    return { kind: 'converging', spreadUs, neededUs: timeNeededBy(last), ...distanceOf(last) };
  }
  // Devices ask in their own time, so they can still wait when the members are already slewing.
  const waiting = running.filter((node) => node.clock.awaitsCorrection && offsetOf(node) > inSyncUs);
  const farthest = findLargest(waiting.length > 0 ? waiting : running, offsetOf);
  const reason = farthest.clock.awaitsCorrection ? 'awaits-correction' : 'not-known';
  return { kind: 'apart', spreadUs, reason, ...distanceOf(farthest) };
}

/** The leader's target, unless there is no leader, or most members outvote a Berkeley leader. */
export function findGroupTime(
  running: readonly RunningNode[],
  leader: RunningNode | undefined,
  isBerkeley: boolean,
  inSyncUs: number,
): number {
  const targetsUs = (running.some(isMember) ? running.filter(isMember) : running).map(targetOf);
  const middleUs = median(targetsUs);
  const agrees = (us: number): boolean => Math.abs(us - middleUs) <= inSyncUs;
  if (leader === undefined) return middleUs;
  const isOutvoted = isBerkeley && !agrees(targetOf(leader)) && 2 * targetsUs.filter(agrees).length > targetsUs.length;
  return isOutvoted ? middleUs : targetOf(leader);
}

/**
 * A refusal shows that two clocks are far apart, but not which of them is wrong. If the clocks are stuck for another
 * reason, there may be no correction to refuse, so the distance alone counts.
 */
function findWrongClock(
  running: readonly RunningNode[],
  leader: RunningNode | undefined,
  isStuck: boolean,
): WrongClock | undefined {
  const far = running.filter((node) => running.some((other) => gapBetween(node, other) > panicLimit));
  // A refusal no longer counts if a later jump has undone most of the distance.
  const refusing = far.filter(({ clock }) => clock.isRefusing);
  if ((isStuck ? far : refusing).length === 0) return undefined;
  const right = findRightClock(running, leader);
  const wrong = running.filter((node) => !isNear(node, right));
  const witness = refusing.find((node) => !wrong.includes(node));
  const candidates = witness === undefined && !isStuck ? refusing : wrong;
  // Followers take their time from the leader, and devices from members, so they are repaired in that order.
  const node = findLargest(candidates, (one) => Number(one === leader) + Number(isMember(one)));
  const sources = wrong.filter((one) => isMember(one) && one !== node);
  const getsRightTime = witness === undefined && leader !== undefined && !wrong.includes(leader);
  return {
    reason: witness !== undefined ? 'refused' : refusing.includes(node) ? 'refuses' : 'far',
    remedy: 'restart',
    ...measureDistance(node, witness ?? right),
    isLeader: node === leader,
    together: getsRightTime ? [] : sources.map(({ name }) => name),
  };
}

/**
 * Without faults, the group's time stays between the times with which its members started. The right clock is the one
 * nearest to that range, then the one that most clocks are near, and then the leader's.
 */
function findRightClock(running: readonly RunningNode[], leader: RunningNode | undefined): RunningNode {
  const startsUs = running.map((node) => (isMember(node) && node.clock.startErrorUs) || 0);
  const lowUs = Math.min(...startsUs) - usualErrorUs;
  const highUs = Math.max(...startsUs) + usualErrorUs;
  const excessOf = (node: RunningNode): number => Math.max(0, lowUs - targetOf(node), targetOf(node) - highUs);
  const leastUs = Math.min(...running.map(excessOf));
  return findLargest(
    running.filter((node) => excessOf(node) <= leastUs + minInSyncUs),
    (node) => 2 * running.filter((other) => isNear(node, other)).length + Number(node === leader),
  );
}
