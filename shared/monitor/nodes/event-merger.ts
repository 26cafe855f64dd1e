/**
 * Merges the histories of all nodes (`shared/monitor/nodes/node-stream.ts`) into the order of true time, and
 * delivers them to the checkers, which require that order.
 *
 * Delivery proceeds to the time up to which every node has reported, or is known to have been down. It waits only a
 * short time for any other node, so that a paused node does not stop the checks.
 *
 * At the start, each node sends its backlog: its events from before the console connected. If the backlogs do not
 * reach back to the start of the cluster, the checks begin at the first instant from which no event is missing.
 */

import type { NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import { type HistoryEvent, isNote } from '../../runtime/history.ts';
import type { NodeRecord } from './node-record.ts';
import { NodeStream, type StreamListener } from './node-stream.ts';
import type { HelloFrame } from './types.ts';

/** How long to wait for a node that may be starting. A start on a busy machine takes less than this. */
const startTimeoutUs = 5_000_000;
/** How long to wait for a node that has stopped reporting. */
const silenceTimeoutUs = 2_000_000;
/** A node opens its port within this time after its first event. */
const listenWithinUs = 300_000;

export interface MergerListener extends StreamListener {
  onEvent(event: HistoryEvent): void;
  /** The checks begin at `at`, in the middle of a run. */
  onLateBeginning(at: TrueTime): void;
}

export class EventMerger {
  /** All events up to this time have been delivered. */
  at = 0 as TrueTime;
  /** The first instant from which no event is missing; `undefined` until delivery begins. */
  beganAt: TrueTime | undefined;
  readonly #listener: MergerListener;
  readonly #streams: ReadonlyMap<NodeId, NodeStream>;
  #firstSnapshotAt: TrueTime | undefined;

  constructor(nodes: readonly NodeRecord[], listener: MergerListener) {
    this.#listener = listener;
    this.#streams = new Map(nodes.map((node) => [node.id, new NodeStream(node, listener)]));
  }

  addHello({ id }: NodeRecord, hello: HelloFrame): void {
    this.#streams.get(id)?.addHello(hello);
  }

  addEvent(event: HistoryEvent): void {
    if (!isNote(event.kind)) this.#streams.get(event.node)?.addEvent(event);
  }

  /** Delivers the events that are due at the time `at` of a snapshot, in which the nodes `up` are reporting. */
  advanceTo(at: TrueTime, up: ReadonlySet<NodeId>): void {
    const streams = [...this.#streams.values()];
    for (const stream of streams) stream.addWatermark(stream.node.watermark ?? 0);
    if (this.beganAt === undefined && !this.#tryBegin(streams, at, up)) return;
    const from = this.at;
    const to = Math.max(from, Math.min(at, ...streams.map((stream) => limitOf(stream, at)))) as TrueTime;
    this.#deliver(streams.map((stream) => stream.take(from, to, up.size > 0)));
    this.at = to;
  }

  #tryBegin(streams: readonly NodeStream[], at: TrueTime, up: ReadonlySet<NodeId>): boolean {
    if (up.size === 0) return false;
    this.#firstSnapshotAt ??= at;
    const needed = streams.filter(({ node }) => node.role !== 'device');
    const missing = needed.map(({ node }) => node.id).filter((id) => !up.has(id));
    const isRecent = (us: number): boolean => at - us < startTimeoutUs;
    if (missing.length > 0 && isRecent(this.#firstSnapshotAt)) return false;
    const signs = needed.flatMap(({ waiting }) => waiting.flatMap((event) => signOfLifeIn(event) ?? []));
    // A node that starts late can reach its peers before the console reaches it. Without it, the start would be lost.
    const hasJustStarted = (id: NodeId): boolean => {
      const own = signs.filter(({ node }) => node === id);
      return own.length > 0 && own.every(({ atUs }) => isRecent(atUs));
    };
    if (missing.some(hasJustStarted)) return false;
    const completeFrom = ({ node, waiting, completeFromUs }: NodeStream): number => {
      const firstUs = waiting[0]?.trueUs ?? at;
      const hasRunBefore = signs.some((sign) => sign.node === node.id && sign.atUs < firstUs);
      return Math.max(completeFromUs, hasRunBefore ? firstUs : 0);
    };
    this.at = Math.max(0, ...needed.map(completeFrom)) as TrueTime;
    this.beganAt = this.at;
    if (this.at > 0) this.#listener.onLateBeginning(this.at);
    this.#deliver(streams.map((stream) => stream.begin(this.at)));
    return true;
  }

  /** Of the events at one instant, the nodes take turns. So all nodes have started before any summary names them. */
  #deliver(histories: readonly (readonly HistoryEvent[])[]): void {
    const merged = histories
      .flatMap((history) => history.map((event, turn) => ({ event, turn })))
      .sort((a, b) => a.event.trueUs - b.event.trueUs || a.turn - b.turn);
    for (const { event } of merged) this.#listener.onEvent(event);
  }
}

/** Returns how far delivery may proceed because of this node. No checker needs the start of a device in time. */
function limitOf({ node: { role, connected, gone, absentUntilUs }, reportedUs }: NodeStream, at: TrueTime): number {
  if (role === 'device' && !connected) return at;
  // A crash comes just after the last report.
  const knownUs = gone ? reportedUs + 1 : reportedUs;
  if (absentUntilUs === undefined) return Math.max(knownUs, at - silenceTimeoutUs);
  return Math.max(knownUs, absentUntilUs - listenWithinUs, at - startTimeoutUs);
}

/** Returns the other node that the event shows to have run, and when it ran. */
export function signOfLifeIn(event: HistoryEvent): { readonly node: NodeId; readonly atUs: number } | undefined {
  if (event.kind === 'message.received') return { node: event.from, atUs: event.trueUs - Math.max(0, event.delayUs) };
  return event.kind === 'heartbeat.trusted' ? { node: event.peer, atUs: event.trueUs } : undefined;
}
