/** What the extractors of episodes know of the last minutes, and the journal into which they write. */

import type { NodeId } from '../../core/protocol.ts';
import { type ClockLimits, type ConfiguredClocks, clockLimitsOf } from '../../runtime/clock-limits.ts';
import { type ClusterState, stateOf } from '../../runtime/cluster-state.ts';
import { type HistoryEvent, isNote } from '../../runtime/history.ts';
import type { Change } from '../facts/episodes.ts';
import { Journal } from '../facts/journal.ts';
import type { SetupView } from '../frames/live-frames.ts';
import { LockFacts, type LockSettings } from '../lock/facts.ts';
import type { NodeRecord } from '../nodes/node-record.ts';
import { ObservedBars } from '../past/observed-bars.ts';

export type JournalNode = Pick<NodeRecord, 'id' | 'name' | 'role'>;

/** An episode can reach back this far from the event with which it is noticed: half a minute in the default cluster. */
const maxRecentEvents = 3_000;
/** A partition can last for minutes. */
const barRetentionUs = 600_000_000;

const harmlessKinds: readonly Change['kind'][] = ['command', 'clock-fault'];

export class RecentPast {
  readonly journal = new Journal();
  readonly nodes: readonly JournalNode[];
  readonly members: readonly NodeId[];
  readonly bars = new ObservedBars(barRetentionUs);
  /** The extractors see the lock as it was before each event. */
  readonly lock: LockFacts;
  readonly clockSettings: ConfiguredClocks;
  /** The algorithms of the newest switch, or those with which the cluster started. */
  setup: SetupView | null = null;
  /** Before this time, the events of some nodes are missing. The journal begins here. */
  sinceUs = 0;
  /** A ring buffer. */
  readonly #events: HistoryEvent[] = [];
  #eventCount = 0;
  #lastEpisodeId = 0;

  constructor(nodes: readonly JournalNode[], lock: LockSettings, clockSettings: ConfiguredClocks) {
    this.clockSettings = clockSettings;
    this.nodes = nodes;
    this.members = nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
    this.lock = new LockFacts(this.members, lock);
  }

  /** The state after the newest event. `lock.state` is the one before it. */
  get state(): ClusterState {
    return this.lock.next;
  }

  get clockLimits(): ClockLimits {
    return clockLimitsOf(this.clockSettings, this.setup ?? this.clockSettings);
  }

  get runningMembers(): readonly NodeId[] {
    return this.members.filter((id) => stateOf(this.state, id) === 'running');
  }

  /** Whether a node or the network has changed after `atUs`. What follows may have that cause. */
  hasFaultAfter(atUs: number): boolean {
    return this.journal.changes.some(({ kind, fromUs }) => fromUs > atUs && !harmlessKinds.includes(kind));
  }

  nextEpisodeId(): number {
    this.#lastEpisodeId += 1;
    return this.#lastEpisodeId;
  }

  /** What each episode has at its beginning. */
  beginEpisode<Kind extends string, Cause extends Change | null>(kind: Kind, fromUs: number, cause: Cause) {
    return { kind, id: this.nextEpisodeId(), fromUs, toUs: fromUs, isOver: false, cause, setup: this.setup };
  }

  add(event: HistoryEvent): void {
    const { kind, node } = event;
    // A late console learns from the node's next clock segment whether it leads.
    if (kind !== 'node.started' && !isNote(kind) && this.bars.bars(node, 'up').length === 0) this.bars.recordGap(event);
    this.bars.addEvent(event);
    this.lock.prepare(event);
    if (kind === 'clock.line') return;
    this.#events[this.#eventCount % maxRecentEvents] = event;
    this.#eventCount += 1;
  }

  /** The recent events from `fromUs` on, with the messages but without the clock segments. */
  eventsSince(fromUs: number): readonly HistoryEvent[] {
    const oldest = this.#eventCount % maxRecentEvents;
    return [...this.#events.slice(oldest), ...this.#events.slice(0, oldest)]
      .filter(({ trueUs }) => trueUs >= fromUs)
      .sort((a, b) => a.trueUs - b.trueUs);
  }
}

export const presenceKinds: readonly string[] = ['node.started', 'node.stopped', 'node.silent', 'node.heard'];

/** Cuts one kind of episode, or of change, out of a history. */
export interface Extractor {
  /** Takes each event after `RecentPast` has. */
  observe?(event: HistoryEvent): void;
  /** No more events up to `atUs` are expected. */
  advanceTo?(atUs: number): void;
}
