/**
 * The web UI's state, and how each frame (message from the console) changes it. This file has no view code and no
 * clock.
 *
 * Frames arrive ten times a second, which is too fast to read. The charts' curves use every frame. The displayed
 * numbers are those at the playhead, and are updated up to four times a second in live mode.
 */

import { batch, computed, signal } from '@preact/signals';
import { Journal } from '../../../../shared/monitor/facts/journal.ts';
import type {
  BacklogView,
  ConsoleEvent,
  HelloFrame,
  Overdue,
  ServerFrame,
  StateView,
} from '../../../../shared/monitor/frames/live-frames.ts';
import type { ClusterJournal } from '../../../../shared/monitor/frames/stored-runs.ts';
import { type Transition, transitionsBetween } from '../../../../shared/monitor/frames/transitions.ts';
import { describeTransition } from '../../../../shared/monitor/sentences/transitions.ts';
import { Reclaims } from '../../../../shared/runtime/sentences/reclaims.ts';
import { Curves } from '../history/curves.ts';
import { Events } from '../history/events.ts';
import { Lanes } from '../history/lanes.ts';
import { Messages } from '../history/messages.ts';
import { maxIntervalUs, SnapshotHistory } from '../history/snapshots.ts';
import { stateAt } from '../history/state-at.ts';
import { shareStructure } from '../history/structural-sharing.ts';
import { createPlayback, type Playback } from '../playback/playback.ts';
import { createTrueTimeEstimator } from '../playback/true-time.ts';

export type Connection =
  | { readonly is: 'connecting' | 'live' | 'refused' }
  | { readonly is: 'reconnecting'; readonly attempt: number }
  | { readonly is: 'outdated'; readonly difference: string };

/** The minimum interval between updates of the displayed numbers, for each playback mode. */
const updateIntervalMs = { live: 240, playing: 100, still: 0 } as const;
/**
 * Two consoles share the same true time if their values of `wallUs` (the wall clock minus true time) differ by less
 * than this.
 */
const sameClockUs = 1_000_000;

export class Store {
  readonly hello = signal<HelloFrame | undefined>(undefined);
  /**
   * The displayed state, at the playhead's instant; `undefined` until the first one. Its numbers are those of the
   * last snapshot.
   */
  readonly shown = signal<StateView | undefined>(undefined);
  /** The newest rare event, for screen readers. */
  readonly announcement = signal('');
  readonly connection = signal<Connection>({ is: 'connecting' });
  /** Whether the displayed state is only the last known one. */
  readonly isCutOff = computed(() => ['reconnecting', 'outdated'].includes(this.connection.value.is));
  readonly playback: Playback;
  /** Individual messages. They are requested only once `wantsMessages` is set. */
  readonly messages = new Messages();
  readonly wantsMessages = signal(false);
  /** Whether the browser tab is visible. */
  readonly isVisible = signal(true);
  /** Each node's activities over time. */
  readonly lanes = new Lanes();
  readonly events = new Events();
  readonly journal = new Journal();
  /** The run of the last console, unless the present one continues it. The console may have failed to store it. */
  lastRun: ClusterJournal | undefined;
  overdue: readonly Overdue[] = [];
  /**
   * The node that the viewer chose. `selected` is that node. Until the viewer chooses, `selected` is a member that is
   * not the leader.
   */
  readonly chosen = signal<string | undefined>(undefined);
  readonly selected = computed(() => this.chosen.value ?? this.#follower.value);
  readonly time = createTrueTimeEstimator();
  readonly snapshots = new SnapshotHistory();
  readonly curves = new Curves(this.snapshots);

  readonly #follower = signal<string | undefined>(undefined);
  readonly #reclaims = new Reclaims();
  #latest: StateView | undefined;
  #updatedMs = Number.NEGATIVE_INFINITY;
  #shownUs = 0;
  #moved = 0;
  /** The number of the newest event from this console. */
  #lastSeq = 0;
  #names: readonly string[] = [];

  /** A run that is simulated in the browser passes its own playback factory. */
  constructor(playbackFactory: typeof createPlayback = createPlayback) {
    this.playback = playbackFactory(this.time, () => this.snapshots.completeSinceUs);
  }

  /** The instant of the displayed numbers. */
  readonly shownUs = (): number => this.#shownUs;
  readonly nameOf = (id: unknown): string =>
    this.hello.peek()?.cluster.find((n) => n.id === id)?.name ?? `node ${String(id)}`;
  readonly #isSimulatedRun = (): boolean => this.hello.peek()?.world === 'browser';

  apply(frame: ServerFrame, nowMs: number): void {
    batch(() => {
      switch (frame.type) {
        case 'hello':
          this.#handleHello(frame);
          break;
        case 'past':
          this.curves.addBacklog(frame);
          break;
        case 'backlog':
          this.#addBacklog(frame);
          break;
        case 'state':
          this.overdue = frame.overdue;
          this.#addState(frame.state, frame.atUs, nowMs);
          break;
        case 'tick':
          this.overdue = frame.overdue;
          // A `tick` frame has only a part of the state, so it is ignored until a full state has arrived.
          if (this.#latest !== undefined) this.#addState({ ...this.#latest, ...frame.state }, frame.atUs, nowMs);
          break;
        case 'totals':
          if (this.#latest !== undefined) this.#latest = { ...this.#latest, ...frame.state };
          break;
        case 'events':
          for (const event of frame.events) this.#addEvent(event);
          break;
        case 'messages':
          this.messages.addFrame(frame);
          break;
        case 'journal':
          this.journal.add(frame);
          if (this.journal.run?.id === this.lastRun?.journal.run?.id) this.lastRun = undefined;
          break;
      }
    });
  }

  #handleHello(frame: HelloFrame): void {
    const before = this.hello.peek();
    this.hello.value = frame;
    if (before !== undefined && frame.epoch !== before.epoch) {
      this.#keepRun(before);
      this.#handleNewConsole(frame.world !== 'browser' && Math.abs(frame.wallUs - before.wallUs) < sameClockUs);
    }
    const now = frame.cluster.map((n) => n.name);
    if (now.join() === this.#names.join()) return;
    this.#names = now;
    this.#follower.value = undefined;
    this.curves.clearBacklog();
    this.snapshots.clear();
  }

  #keepRun(hello: HelloFrame): void {
    if (this.journal.run === undefined) return;
    const journal = Object.assign(new Journal(), this.journal);
    const setup = this.#latest?.setup ?? null;
    this.lastRun = { journal, nodes: hello.cluster, runtime: hello.world, wall: hello, setup };
  }

  /**
   * Handles a restarted console. Its past replaces that of the previous one, so that this page shows the same as a page
   * that is opened now. Only the curves go on, unless true time restarts too: on another machine, or after a reboot.
   */
  #handleNewConsole(sameClock: boolean): void {
    if (sameClock) this.curves.copySnapshots();
    else this.curves.clearBacklog();
    this.#lastSeq = 0;
    this.#latest = undefined;
    for (const part of [this.messages, this.lanes, this.events.all, this.journal, this.snapshots]) part.clear();
  }

  #addState(received: StateView, atUs: number, nowMs: number): void {
    // A simulated run is short and is recomputed after every edit, so sharing equal parts between its states would only
    // cost time.
    const state = this.#isSimulatedRun() ? received : shareStructure(this.#latest, received);
    this.time.addTick(atUs, nowMs);
    // A simulated run is computed ahead, so its changes are announced only when they are shown.
    if (this.#latest !== undefined && !this.#isSimulatedRun()) this.#announce(transitionsBetween(this.#latest, state));
    this.#latest = state;
    this.#follower.value ??= (
      state.nodes.find((n) => n.role === 'member' && n.name !== state.leader) ?? state.nodes[0]
    )?.name;
    if (!this.#isSimulatedRun()) this.snapshots.noteGapBefore(atUs);
    const lastUs = this.snapshots.last?.atUs ?? atUs;
    // A fault that ended while the page was away is drawn only as far as the page has watched it.
    if (atUs - lastUs > maxIntervalUs)
      this.lanes.addFaults({ ...state, faults: state.faults.filter(({ sinceUs }) => sinceUs <= lastUs) }, lastUs + 1);
    this.lanes.addFaults(state, atUs);
    this.snapshots.push({ atUs, state });
    // In live mode the next animation frame shows this state, so do not render twice. Do not render for a simulated run
    // either, because it delivers hundreds of snapshots at a time.
    if (
      this.isVisible.peek() &&
      !this.#isSimulatedRun() &&
      (this.shown.peek() === undefined || this.playback.motion.peek() !== 'live')
    )
      this.updateDisplay(nowMs);
  }

  #announce(transitions: readonly Transition[]): void {
    this.announcement.value = transitions.map(describeTransition).at(-1) ?? this.announcement.peek();
  }

  /** The backlog's bars already include its events. A page that returns has some of those events. */
  #addBacklog(backlog: BacklogView): void {
    for (const event of backlog.events) if (event.seq > this.#lastSeq) this.events.add(this.#reclaims.explain(event));
    this.lanes.restore(backlog.bars, this.snapshots.last?.atUs);
    this.#lastSeq = backlog.lastSeq;
  }

  #addEvent(event: ConsoleEvent): void {
    if (event.seq <= this.#lastSeq) return;
    this.#lastSeq = event.seq;
    this.lanes.addEvent(event);
    this.events.add(this.#reclaims.explain(event));
  }

  /**
   * Updates the display to the playhead's instant. Call this as time passes. Rare changes and playhead jumps are shown at
   * once. In live mode, other numbers stay for at least `minIntervalMs`, so that there is time to read them.
   */
  updateDisplay(nowMs: number, minIntervalMs = 0): void {
    this.playback.settle(nowMs);
    if (this.snapshots.last === undefined) return;
    this.#skipUnknownTime(nowMs);
    const atUs = this.playback.at(nowMs);
    const snapshot = this.snapshots.at(atUs);
    const motion = this.playback.motion.peek();
    const state = snapshot && stateAt(this, snapshot, Math.max(atUs, snapshot.atUs));
    const before = this.shown.peek();
    const stateChanges = before && state ? transitionsBetween(before, state) : [];
    const isRare =
      this.#moved !== this.playback.moved.peek() ||
      stateChanges.length > 0 ||
      (before && outlineOf(before)) !== (state && outlineOf(state));
    const intervalMs = updateIntervalMs[motion];
    if (!isRare && nowMs - this.#updatedMs < Math.max(intervalMs, motion === 'live' ? minIntervalMs : 0)) return;
    this.#updatedMs = nowMs;
    this.#moved = this.playback.moved.peek();
    this.#shownUs = snapshot?.atUs ?? atUs;
    batch(() => {
      this.shown.value = state;
      if (this.#isSimulatedRun()) this.#announce(stateChanges);
    });
  }

  /** The playhead stays in the times that the page has watched. */
  #skipUnknownTime(nowMs: number): void {
    const { playback, snapshots } = this;
    const atUs = playback.at(nowMs);
    if (snapshots.knows(atUs)) return;
    if (playback.motion.peek() === 'still') playback.seek(snapshots.nextKnownUs(atUs));
    else playback.play(snapshots.nextKnownUs(atUs), playback.speed.peek(), nowMs);
  }
}

/** The leaders and the faults, which the display must not show late. */
const outlineOf = ({ nodes, faults }: StateView): string =>
  [nodes.map(({ name, leader }) => name === leader), faults.map(({ id }) => id)].join();
