/**
 * The console's record of one node: its newest clock segments, its watermark and its counters.
 *
 * A watermark is the time up to which the node has sent all its events; the node sends one regularly. Up to the
 * watermark, the segments describe the clock exactly. After the watermark, the clock's rate may already have changed.
 * So a snapshot is never taken later than the watermark of a node that is up.
 */

import { countedNameOf } from '../../core/message-names.ts';
import type { NodeState } from '../../core/node-state.ts';
import type { Incarnation, NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import { type ClockRecord, updateClockRecord } from '../../runtime/clock-record.ts';
import { addCounts, type HistoryEvent, zeroCount } from '../../runtime/history.ts';
import type { ClockSegment } from '../../runtime/oracle.ts';
import type { HostClockView, MessageCount, ProgramFailureView, Role, SetupView } from '../frames/live-frames.ts';
import { applyLedgerEvent, noWrites } from '../lock/ledger.ts';
import { addReport, noStalls, type Stalls } from './stalls.ts';
import { maxCountedKinds, setupOf, type Watermark } from './types.ts';

export interface NodeRecord {
  readonly id: NodeId;
  readonly name: string;
  readonly role: Role;
  /** The state in the newest snapshot, and since when. */
  state: NodeState;
  stateSinceUs: number;
  /** Until this time on the console's clock, the node is expected to start. The first tick sets it. */
  expectedUntilUs: number | undefined;
  connected: boolean;
  /**
   * Whether the node's address is unreachable. A closed connection does not prove this: the node or the console may
   * only be paused or busy.
   */
  gone: boolean;
  /** From this time on the console's clock, the node's container counts as running. Only Docker Compose shows that. */
  containerFromUs: number;
  /**
   * The latest time at which the node is known not to have run, on the console's clock. It is infinite while the node's
   * port says that the node is down, and `undefined` once the node reports again.
   */
  absentUntilUs: number | undefined;
  /** The failure of the user's program that ended the node. The next start clears it. */
  failure: ProgramFailureView | undefined;
  /** Whether the last handshake failed because the node has another wire version. */
  hasOtherVersion: boolean;
  bootId: string | undefined;
  /** The error bound of the host's true time. */
  host: HostClockView | undefined;
  /** The version of Lockstep that the node reports. */
  version: string;
  incarnation: Incarnation | undefined;
  /** The number of the newest event received from this incarnation. */
  seq: number;
  /** The number of events that were received but could not be read. They leave gaps in the event numbers. */
  unreadable: number;
  /** The times of this incarnation's start, if that was received, and of its newest event. */
  startedUs: number;
  lastEventUs: number;
  /** When the node last noticed that it had not run. */
  resumedUs: number;
  watermark: TrueTime | undefined;
  /** When the watermark was received, in microseconds on the console's monotonic clock. */
  watermarkReceivedUs: number;
  stalls: Stalls;
  /**
   * The smallest lag of a watermark, which is its arrival time minus the watermark itself. This minimum is the network
   * delay plus the difference between the monotonic clocks of the console and the node.
   */
  minLagUs: number;
  /** In order of true time. Segments that end long before the watermark are dropped. */
  segments: readonly ClockSegment[];
  clock: ClockRecord;
  /** The last clock status that the node reported, and the reason. */
  lastStatus: { readonly status: string; readonly why: string } | undefined;
  /** The algorithms that the node runs; `undefined` if it is not a member. */
  setup: SetupView | undefined;
  /** The write totals, if the node is the ledger. */
  ledger: typeof noWrites;
  messages: MessageCounts;
  /** The final message counts of its earlier incarnations. */
  earlierMessages: MessageCounts;
}

export type MessageCounts = Readonly<Record<string, MessageCount>>;

export const createNodeRecord = (id: NodeId, name: string, role: Role): NodeRecord => ({
  id,
  name,
  role,
  state: 'starting',
  stateSinceUs: 0,
  expectedUntilUs: undefined,
  connected: false,
  gone: true,
  containerFromUs: Number.POSITIVE_INFINITY,
  absentUntilUs: undefined,
  failure: undefined,
  hasOtherVersion: false,
  bootId: undefined,
  host: undefined,
  version: 'unknown',
  incarnation: undefined,
  seq: 0,
  unreadable: 0,
  startedUs: 0,
  lastEventUs: 0,
  resumedUs: 0,
  watermark: undefined,
  watermarkReceivedUs: Number.NEGATIVE_INFINITY,
  stalls: noStalls,
  minLagUs: Number.POSITIVE_INFINITY,
  segments: [],
  clock: {},
  lastStatus: undefined,
  setup: undefined,
  ledger: noWrites,
  messages: {},
  earlierMessages: {},
});

const retentionUs = 5_000_000;
/**
 * A node whose watermark lags by more than this is not up, even if it is connected, because a paused process keeps
 * its connections open. Without this limit, one stuck or slow watermark would delay the snapshot of all nodes.
 */
const maxWatermarkLagUs = 1_500_000;
/** The monotonic clocks of two machines drift apart by less than this fraction. */
const maxRelativeDrift = 1e-3;

/** Handles a node's hello. A new incarnation invalidates everything known about its clock. */
export function recordHello(node: NodeRecord, bootId: string, incarnation: Incarnation): void {
  node.connected = true;
  node.gone = false;
  node.failure = undefined;
  if (node.bootId !== bootId) node.minLagUs = Number.POSITIVE_INFINITY;
  node.bootId = bootId;
  if (node.incarnation === incarnation) return;
  node.incarnation = incarnation;
  node.seq = 0;
  node.watermark = undefined;
  node.segments = [];
  node.clock = {};
  node.lastStatus = undefined;
  node.earlierMessages = sumMessageCounts([node.earlierMessages, node.messages]);
  node.messages = {};
}

/** No node emits this many events while it is disconnected. A larger jump means that the event number is wrong. */
const maxSeqJump = 1e8;

/**
 * The maximum number of clock segments. Old segments are normally dropped when a watermark arrives. So this limit
 * matters only if a node sends no watermark, or sends many old events before its first one.
 */
const maxSegments = 1_000;

/**
 * Records an event and returns whether it is new. An event of another incarnation than the connected one is ignored.
 */
export function recordEvent(node: NodeRecord, event: HistoryEvent): boolean {
  if (event.incarnation !== node.incarnation || event.seq <= node.seq) return false;
  if (node.seq > 0 && event.seq > node.seq + maxSeqJump) return false;
  node.seq = event.seq;
  node.lastEventUs = event.trueUs;
  if (event.kind === 'heartbeat.stalled') node.resumedUs = event.trueUs;
  if (event.kind === 'node.started') node.startedUs = event.trueUs;
  recordClockEvent(node, event);
  node.setup = setupOf(event) ?? node.setup;
  node.ledger = applyLedgerEvent(node.ledger, event);
  if (event.kind === 'clock.status') node.lastStatus = { status: event.status, why: event.why };
  return true;
}

/** Records what the event says about the node's clock. */
export function recordClockEvent(node: NodeRecord, event: HistoryEvent): void {
  if (event.kind === 'clock.line') node.segments = [...node.segments.slice(-maxSegments), event];
  else node.clock = updateClockRecord(node.clock, event);
}

export function recordWatermark(node: NodeRecord, { trueUs, messages, host }: Watermark, nowUs: number): void {
  const upto = trueUs as TrueTime;
  node.watermark = upto;
  node.absentUntilUs = undefined;
  node.minLagUs = Math.min(nowUs - upto, node.minLagUs + (nowUs - node.watermarkReceivedUs) * maxRelativeDrift);
  node.stalls = addReport(node.stalls, node.watermarkReceivedUs, nowUs);
  node.watermarkReceivedUs = nowUs;
  if (messages !== undefined) node.messages = updateMessageCounts(node.messages, messages);
  node.host = host ?? node.host;
  const current = node.segments.findLastIndex((segment) => segment.trueUs <= upto - retentionUs);
  if (current > 0) node.segments = node.segments.slice(current);
}

/**
 * Whether the node is connected, still reports, and has a known clock at `at`. A node that is still sending events from
 * before `at` is not up yet.
 */
export const isUp = (node: NodeRecord, at: number, nowUs: number): boolean =>
  node.connected &&
  node.watermark !== undefined &&
  node.watermark >= at &&
  nowUs - node.watermark - node.minLagUs <= maxWatermarkLagUs;

/** Returns the clock segment that applies at `at`. If several begin at the same instant, the last one applies. */
export const clockSegmentAt = (node: NodeRecord, at: TrueTime): ClockSegment | undefined =>
  node.segments.findLast((segment) => segment.trueUs <= at);

/** Replaces the counts of the kinds in `changed`. A faulty node cannot add message types without end. */
function updateMessageCounts(counts: MessageCounts, changed: MessageCounts): MessageCounts {
  const updated = { ...counts, ...changed };
  return Object.keys(updated).length <= maxCountedKinds ? updated : changed;
}

export function sumMessageCounts(counts: readonly MessageCounts[]): MessageCounts {
  const sums: Record<string, MessageCount> = {};
  for (const count of counts) {
    for (const [name, added] of Object.entries(count)) {
      const kind = Object.hasOwn(sums, name) ? name : countedNameOf(name, Object.keys(sums));
      sums[kind] = addCounts(sums[kind] ?? zeroCount, added);
    }
  }
  return sums;
}
