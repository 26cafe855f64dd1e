/**
 * Computes a snapshot: the state of the whole cluster at one instant. It uses the nodes' clock segments, each of which
 * describes a clock for a period in which its rate is constant.
 *
 * All values in a snapshot belong to the same instant of true time. Clocks that are read one after another cannot be
 * compared, because their differences would mostly be the time between the readings.
 *
 * A node's watermark is the time up to which it has sent all its events. The snapshot's instant is the smallest
 * watermark of the nodes that are up, so no segment is extrapolated beyond what its node has reported.
 */

import { describeClockReason } from '../core/offset.ts';
import { formatToken, type NodeId } from '../core/protocol.ts';
import { release } from '../core/release.ts';
import { later, type TrueTime } from '../core/time.ts';
import { type ConfiguredClocks, clockLimitsOf } from '../runtime/clock-limits.ts';
import { clockAt, slewAt } from '../runtime/oracle.ts';
import { shownStatusOf } from '../runtime/sentences/sync-status.ts';
import { wireVersion } from '../runtime/wire/version.ts';
import type { Waits } from './facts/waits.ts';
import { newestLeaderOf } from './frames/leaders.ts';
import type {
  BuildView,
  ClockView,
  HostView,
  NodeView,
  RuntimeName,
  SetupView,
  StateView,
} from './frames/live-frames.ts';
import type { MemberFacts } from './lock/facts.ts';
import { clockSegmentAt, isUp, type NodeRecord, sumMessageCounts } from './nodes/node-record.ts';
import { isComputerBusy } from './nodes/stalls.ts';

/** Groups the nodes by host, with each host's error bound on true time. */
function hostsOf(nodes: readonly NodeRecord[]): readonly HostView[] {
  const hosts = Map.groupBy(
    nodes.filter(({ bootId }) => bootId !== undefined),
    ({ bootId }) => bootId,
  );
  return [...hosts.values()].map((hostNodes) => ({
    nodes: hostNodes.map(({ name }) => name),
    source: hostNodes.find(({ host }) => host !== undefined)?.host?.source ?? 'unknown',
    estimatedUs: maxError(hostNodes.map(({ host }) => host?.estimatedUs ?? null)),
    maximumUs: maxError(hostNodes.map(({ host }) => host?.maximumUs ?? null)),
  }));
}

const maxError = (errors: readonly (number | null)[]): number | null =>
  errors.every((error) => error !== null) ? Math.max(...errors) : null;

/** Groups the running nodes by build. */
function buildsOf(nodes: readonly NodeRecord[], up: ReadonlySet<number>): readonly BuildView[] {
  const reported = nodes.flatMap(({ id, name, version }) => (up.has(id) ? [{ name, version }] : []));
  return [...Map.groupBy(reported, ({ version }) => version)].map(([version, group]) => ({
    version,
    wire: wireVersion,
    nodes: group.map(({ name }) => name),
  }));
}

export interface Snapshot {
  readonly atUs: TrueTime;
  /** The nodes that were up at that instant. */
  readonly up: ReadonlySet<NodeId>;
  readonly state: StateView;
}

/**
 * Returns the time of the next snapshot: not before the last one, and not after the watermark of any node that is up.
 */
export function nextSnapshotTime(nodes: readonly NodeRecord[], last: TrueTime, nowUs: number): TrueTime {
  const watermarks = nodes.flatMap((node) =>
    isUp(node, last, nowUs) && node.watermark !== undefined ? [node.watermark] : [],
  );
  return watermarks.length === 0 ? last : (Math.min(...watermarks) as TrueTime);
}

export function takeSnapshot(
  nodes: readonly NodeRecord[],
  atUs: TrueTime,
  runtime: RuntimeName,
  settings: ConfiguredClocks,
): Snapshot {
  const up = new Set(nodes.flatMap(({ id, state }) => (state === 'running' ? [id] : [])));
  const setup = newestSetup(nodes, up);
  const clockLimits = clockLimitsOf(settings, setup ?? settings);
  const views = withCatchingUp(
    nodes.map((node) => toNodeView(node, nodes, up, atUs)),
    { setup, clockLimits },
  );
  const followed = newestLeaderOf({ nodes: views });
  const state: StateView = {
    release,
    world: runtime,
    leader: followed?.leader ?? null,
    term: followed?.term ?? null,
    truth: trueTimeScopeOf(nodes),
    hosts: hostsOf(nodes),
    builds: buildsOf(nodes, up),
    nodes: views,
    spreadUs: spread(views),
    setup,
    clockLimits,
    verdicts: [],
    messages: sumMessageCounts(nodes.flatMap(({ earlierMessages, messages }) => [earlierMessages, messages])),
    elections: { last: null, next: null },
    checkDelayUs: 0,
    mutex: null,
    ledger: null,
    faults: [],
    // Between hosts, the network can delay reports too.
    ...(runtime !== 'browser' && { isBusy: trueTimeScopeOf(nodes) === 'one-host' && isComputerBusy(nodes) }),
  };
  return { atUs, up, state };
}

/** Whether all nodes share one source of true time, or run on several machines. */
export const trueTimeScopeOf = (nodes: readonly NodeRecord[]): 'one-host' | 'several-hosts' =>
  new Set(nodes.flatMap(({ bootId }) => bootId ?? [])).size > 1 ? 'several-hosts' : 'one-host';

/** A node that knows that its clock is far off is `catching-up`, even if its error bound is small. */
const withCatchingUp = (
  nodes: readonly NodeView[],
  cluster: Pick<StateView, 'setup' | 'clockLimits'>,
): readonly NodeView[] =>
  nodes.map((node) =>
    shownStatusOf(node, { nodes, ...cluster }) === 'catching-up'
      ? { ...node, clock: { ...node.clock, status: 'catching-up' } }
      : node,
  );

function toNodeView(node: NodeRecord, nodes: readonly NodeRecord[], up: ReadonlySet<NodeId>, at: TrueTime): NodeView {
  const { id, name, role, state, stateSinceUs, failure } = node;
  const common = { id, name, role, state, stateSinceUs, up: up.has(id), mutex: null };
  const segment = up.has(id) ? clockSegmentAt(node, at) : undefined;
  if (segment === undefined)
    return {
      ...common,
      leader: null,
      term: null,
      incarnation: null,
      clock: unknownClock,
      ...(failure && { failure }),
      ...(node.hasOtherVersion && { hasOtherVersion: true }),
    };
  const leader = nodes.find((n) => n.id === segment.leader);
  const reference = leader === undefined || !up.has(leader.id) ? undefined : clockSegmentAt(leader, at);
  const reading = clockAt(segment, reference, at);
  const clock: ClockView = {
    ...reading,
    status: segment.status,
    // The status event may come just before or after this instant, so use its reason only if its status equals the
    // segment's status.
    why: node.lastStatus?.status === segment.status ? describeClockReason(node.lastStatus.why) : null,
    driftPpm: segment.driftPpm,
    frequencyPpm: segment.frequencyPpm,
    slewing: segment.slewing,
    clockUs: later(at, reading.errorUs),
    ...(segment.slewing && { slew: slewAt(segment, at) }),
    ...node.clock,
  };
  return { ...common, leader: leader?.name ?? null, term: segment.term, incarnation: node.incarnation ?? null, clock };
}

/** Fills in the critical section of a member that is up. */
export function withSection(node: NodeView, member: MemberFacts | undefined, waits: Waits | undefined): NodeView {
  if (member === undefined || node.incarnation === null) return node;
  const { phase: state, entries, fencingToken } = member;
  const senders = (state === 'wanted' ? (waits?.waits ?? []) : [])
    .filter((wait) => wait.node === node.name)
    .flatMap(({ from, via }) => via ?? (from.length === 0 ? (waits?.tokenAt ?? []) : from));
  const token = state === 'held' && fencingToken ? formatToken(fencingToken) : null;
  return { ...node, mutex: { state, token, entries, waitingFor: [...new Set(senders)] } };
}

/** The clock of a node that is down or has not reported yet. */
export const unknownClock: ClockView = {
  errorUs: null,
  offsetFromLeaderUs: null,
  trueOffsetFromLeaderUs: null,
  boundUs: null,
  status: 'unknown',
  why: null,
  driftPpm: null,
  slewing: false,
  clockUs: null,
};

/**
 * Returns the newest setup (choice of algorithms) among the running nodes. A node that missed a change of algorithms
 * learns of it from the other nodes.
 */
const newestSetup = (nodes: readonly NodeRecord[], up: ReadonlySet<NodeId>): SetupView | null =>
  nodes
    .flatMap((node) => (up.has(node.id) && node.setup !== undefined ? [node.setup] : []))
    .toSorted((a, b) => b.number - a.number)[0] ?? null;

function spread(views: readonly NodeView[]): number | null {
  const errors = views.flatMap(({ role, clock }) =>
    role === 'member' && clock.errorUs !== null ? [clock.errorUs] : [],
  );
  return errors.length < 2 ? null : Math.max(...errors) - Math.min(...errors);
}
