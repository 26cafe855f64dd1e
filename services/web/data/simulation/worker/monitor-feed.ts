/**
 * Feeds a history into a monitor, as real nodes would. It then builds the same frames (updates) that the live console
 * sends to the web UI.
 *
 * A node's watermark is the time up to which it has sent all its events.
 */

import type { Verdict } from '../../../../../shared/checkers/verdict.ts';
import { notedState } from '../../../../../shared/core/node-state.ts';
import { release } from '../../../../../shared/core/release.ts';
import { type Duration, later, milliseconds, type TrueTime } from '../../../../../shared/core/time.ts';
import { scenarioConfigOf } from '../../../../../shared/histories/file/run-record.ts';
import { JournalReader } from '../../../../../shared/monitor/facts/reader.ts';
import type {
  ConsoleEvent,
  HelloFrame,
  ServerFrame,
  SetupView,
  UnnumberedFrame,
} from '../../../../../shared/monitor/frames/live-frames.ts';
import { Monitor } from '../../../../../shared/monitor/monitor.ts';
import type { NodeRecord } from '../../../../../shared/monitor/nodes/node-record.ts';
import { eventsForViewers, splitState } from '../../../../../shared/monitor/viewer-data.ts';
import { type HistoryEvent, isNote, type MessageCount, type Note } from '../../../../../shared/runtime/history.ts';
import { switchable } from '../../../../../shared/runtime/node/switch-arguments.ts';
import { structureOf } from '../../../../../shared/runtime/view.ts';
import { checkedClusterOf, type RunStart, type Scenario } from '../../../../../shared/scenarios/scenario.ts';
import { WholeHistory } from './whole-history.ts';

/** The longest time between two snapshots. */
const tickUs = milliseconds(100);
export const nextTickTime = (now: TrueTime): TrueTime => later(now, (tickUs - (now % tickUs)) as Duration);

/** Events that get a snapshot of their own, so that slow or stepwise playback shows each change at its exact time. */
const snapshotKinds = new Set<HistoryEvent['kind']>([
  'node.started',
  'node.stopped',
  'election.elected',
  'election.stepped-down',
  'mutex.entered',
  'mutex.exited',
  'link.shaped',
  'clock.status',
  'clock.fault',
  'heartbeat.stalled',
]);
export const needsSnapshot = (event: HistoryEvent): boolean =>
  snapshotKinds.has(event.kind) && (event.kind !== 'election.elected' || event.leader === event.node);

/** After this many frames, the next snapshot carries the full state, including the parts that change slowly. */
const fullStateInterval = 10;
/**
 * The monitor treats a node as silent if no watermark has arrived for a little longer than this. A simulated node is
 * never late, so that wait is not needed. The arrival time of each watermark is therefore set back by this much, and
 * the monitor detects a paused node at once.
 */
const backdateUs = 1_450_000;
const maxEvents = 10_000;
/** The run starts at midnight in the user's time zone. */
const midnight = 86_400_000_000;

type Qualify = (verdicts: readonly Verdict[]) => readonly Verdict[];

export class MonitorFeed {
  readonly monitor: Monitor;
  readonly #scenario: Scenario;
  readonly #qualify: Qualify;
  /** How far the web UI has been updated: the position in the monitor's history, and the time of the last message. */
  #sentSeq = 0;
  #messagesUs = 0;
  #sentRevision = 0;
  readonly #journal = new JournalReader();
  #frameCount = 0;
  #fullStateDue = 0;
  #lastSummary = '';

  /** `qualify` weakens the verdicts that a recorded history cannot prove. */
  constructor(run: RunStart, qualify: Qualify = (verdicts) => verdicts) {
    const { scenario } = run;
    const { clocks, election, mutex, faults } = checkedClusterOf(run);
    this.#scenario = scenario;
    this.#qualify = qualify;
    const origin = { release, config: scenarioConfigOf(scenario) };
    this.monitor = new Monitor(scenario.nodes, 'browser', clocks, election, mutex ?? undefined, {
      history: new WholeHistory(),
      origin,
      faults,
      isOrdered: true,
      checkedUntil: run.checkedUntil,
    });
  }

  /** `setup` holds the node's algorithms, for a `node.started` event. */
  deliver(event: HistoryEvent, setup?: SetupView): void {
    const { monitor } = this;
    const node = monitor.nodes.find(({ id }) => id === event.node);
    if (node === undefined) return;
    const { incarnation, trueUs } = event;
    if (isNote(event.kind)) {
      if (notedState(event) === undefined) monitor.recordNote(node, event.kind as Note, { ...event }, trueUs);
      else monitor.replayNote(node, event);
      return;
    }
    if (event.kind === 'node.started') {
      const { name, role } = node;
      monitor.handleFrame(
        node,
        { type: 'hello', bootId: 'browser', name, role, incarnation, trueUs, ...(setup && { setup }) },
        trueUs,
      );
    }
    // The simulator numbers events across all nodes, but the monitor expects each node to number its own.
    monitor.handleFrame(node, { type: 'events', events: [{ ...event, seq: node.seq + 1 }] }, trueUs);
    if (event.kind !== 'node.stopped') return;
    this.reportWatermark(node, trueUs);
    monitor.handleDisconnect(node);
  }

  /** Reports that all events of the node up to `trueUs` have been delivered. */
  reportWatermark(node: NodeRecord, trueUs: TrueTime): void {
    this.monitor.handleFrame(node, { type: 'upto', trueUs, messages: {} }, trueUs - backdateUs);
  }

  hello(
    epoch: number,
    eastMinutes: number,
    can: HelloFrame['can'],
    ofRecording: Pick<HelloFrame, 'hasIdleClocks' | 'missing'> = {},
  ): ServerFrame {
    const cluster = this.#scenario.nodes.map(({ id, name, role }) => ({ id, name, role }));
    const wallUs = midnight - eastMinutes * 60_000_000;
    const structure = structureOf(
      this.monitor.lock,
      this.#scenario.nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : [])),
    );
    const fields = {
      cluster,
      world: 'browser',
      wallUs,
      grafana: null,
      epoch,
      can,
      choices: switchable,
      scenarios: [],
      structure,
      ring: this.monitor.ring,
      timeoutUs: this.monitor.timeoutUs,
      hasFixedLeader: this.#scenario.election === undefined,
      hasManualElections: this.#scenario.election?.begins === 'manual',
      simulated: { seed: this.#scenario.seed, fencing: this.#scenario.fencing ?? true },
      ...ofRecording,
    } as const;
    return this.#frame({ type: 'hello', release, ...fields });
  }

  /** Returns the snapshot at `now` and the events since the last call. `counts` are the message totals up to `now`. */
  frames(
    now: TrueTime,
    counts: ReadonlyMap<string, MessageCount>,
    isLast = now >= this.#scenario.span,
  ): readonly ServerFrame[] {
    const { monitor } = this;
    const { atUs, state: snapshotState } = monitor.tick(now);
    const state = {
      ...snapshotState,
      verdicts: this.#qualify(snapshotState.verdicts),
      messages: Object.fromEntries(counts),
    };
    const summary = JSON.stringify([
      state.nodes.map(({ state }) => state),
      state.faults.map(({ id }) => id),
      state.setup,
    ]);
    const isFullState = summary !== this.#lastSummary || this.#frameCount >= this.#fullStateDue || isLast;
    if (isFullState) this.#fullStateDue = this.#frameCount + fullStateInterval;
    this.#lastSummary = summary;
    const { events, next } = monitor.history.after(this.#sentSeq, maxEvents);
    const backlog = monitor.backlog.bars.revision === this.#sentRevision ? undefined : monitor.backlog.view();
    this.#sentRevision = monitor.backlog.bars.revision;
    this.#sentSeq = backlog?.lastSeq ?? next;
    const messages = monitor.messages.after(this.#messagesUs);
    this.#messagesUs = messages?.uptoUs ?? this.#messagesUs;
    const { overdue } = monitor;
    const journal = this.#journal.next(monitor.journal);
    return [
      this.#frame(
        isFullState
          ? { type: 'state', atUs, state, overdue }
          : { type: 'tick', atUs, state: splitState(state).moment, overdue },
      ),
      this.#frame({ type: 'events', events: eventsForViewers(events) }),
      ...(backlog === undefined ? [] : [this.#frame({ type: 'backlog', ...backlog })]),
      ...(messages === undefined ? [] : [this.#frame({ type: 'messages', ...messages })]),
      ...(journal === undefined ? [] : [this.#frame({ type: 'journal', ...journal })]),
    ];
  }

  /** Returns all events in a span of true time, including messages and clock segments. */
  between(fromUs: number, toUs: number): readonly ConsoleEvent[] {
    return this.monitor.history.between(fromUs, toUs, 0, Number.POSITIVE_INFINITY).events;
  }

  #frame(frame: UnnumberedFrame): ServerFrame {
    this.#frameCount += 1;
    return { v: 1, seq: this.#frameCount, ...frame };
  }
}
