/**
 * The web UI's state, and how each frame (message from the console) changes it. This file has no view code and no
 * clock.
 *
 * Frames arrive ten times a second, which is too fast to read. The charts' curves use every frame. The displayed
 * numbers are those at the playhead, and are updated up to four times a second in live mode.
 */

import { batch, computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { NumberedTransition, Transition } from '../../../../shared/monitor/frames/highlights.ts';
import type {
  BacklogView,
  ConsoleEvent,
  HelloFrame,
  ServerFrame,
  StateView,
} from '../../../../shared/monitor/frames/live-frames.ts';
import { Setups } from '../../../../shared/monitor/frames/setups.ts';
import { transitionsBetween } from '../../../../shared/monitor/frames/transitions.ts';
import { Reclaims } from '../../../../shared/runtime/sentences/reclaims.ts';
import { setCatalogue } from '../../text/algorithms.ts';
import { describeTransition } from '../../text/changes.ts';
import { toLogSentence } from '../../text/event-sentences.ts';
import { Curves } from '../history/curves.ts';
import { Events } from '../history/events.ts';
import { HighlightHistory } from '../history/highlights.ts';
import { Lanes } from '../history/lanes.ts';
import { type LogEntry, LogHistory, type StoredEntry } from '../history/log.ts';
import { Messages } from '../history/messages.ts';
import { type KnownState, type PartialState, partialStateAt } from '../history/partial-state.ts';
import { RareEvents } from '../history/rare-events.ts';
import { SnapshotHistory } from '../history/snapshots.ts';
import { stateAt } from '../history/state-at.ts';
import { shareStructure } from '../history/structural-sharing.ts';
import { createPlayback, type Playback } from '../playback/playback.ts';
import { createTrueTimeEstimator, type TrueTimeEstimator } from '../playback/true-time.ts';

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
const maxNotable = 3;

export interface Store {
  readonly hello: ReadonlySignal<HelloFrame | undefined>;
  /**
   * The displayed state, at the playhead's instant; `undefined` if it is not known. Its numbers are those of the
   * last snapshot.
   */
  readonly shown: ReadonlySignal<StateView | undefined>;
  /** Takes the place of `shown` at an instant for which the page has no snapshot. */
  readonly partial: ReadonlySignal<PartialState | undefined>;
  /** `shown`, or else `partial`. */
  readonly known: ReadonlySignal<KnownState | undefined>;
  /** The state for which commands and lessons are offered: the displayed one if it is known, or else the present. */
  readonly stateToActOn: () => StateView | undefined;
  /** The instant of the displayed numbers. */
  readonly shownUs: () => number;
  readonly log: ReadonlySignal<readonly LogEntry[]>;
  /** The last notable lines of the log, newest first. */
  readonly notable: ReadonlySignal<readonly StoredEntry[]>;
  /** The newest rare event, for screen readers. */
  readonly announcement: ReadonlySignal<string>;
  readonly connection: Signal<Connection>;
  readonly playback: Playback;
  /** Individual messages. They are requested only once `wantsMessages` is set. */
  readonly messages: Messages;
  readonly wantsMessages: Signal<boolean>;
  /** Whether the browser tab is visible. */
  readonly isVisible: Signal<boolean>;
  /** Each node's activities over time. */
  readonly lanes: Lanes;
  readonly events: Events;
  readonly rare: RareEvents;
  readonly highlights: HighlightHistory;
  readonly setups: Setups;
  /**
   * The node that the viewer chose. `selected` is that node. Until the viewer chooses, `selected` is a member that is
   * not the leader.
   */
  readonly chosen: Signal<string | undefined>;
  readonly selected: ReadonlySignal<string | undefined>;
  readonly time: TrueTimeEstimator;
  readonly snapshots: SnapshotHistory;
  readonly curves: Curves;
  apply(frame: ServerFrame, nowMs: number): void;
  /**
   * Updates the display to the playhead's instant. Call this as time passes. In live mode, changing numbers stay for at
   * least `minIntervalMs`.
   */
  updateDisplay(nowMs: number, minIntervalMs?: number): void;
}

/** A run that is simulated in the browser passes its own playback factory. */
export function createStore(playbackFactory: typeof createPlayback = createPlayback): Store {
  const hello = signal<HelloFrame | undefined>(undefined);
  const shown = signal<StateView | undefined>(undefined);
  const partial = signal<PartialState | undefined>(undefined);
  const log = signal<readonly LogEntry[]>([]);
  const notable = signal<readonly StoredEntry[]>([]);
  const announcement = signal('');
  const connection = signal<Connection>({ is: 'connecting' });
  const chosen = signal<string | undefined>(undefined);
  const follower = signal<string | undefined>(undefined);
  const selected = computed(() => chosen.value ?? follower.value);
  const time = createTrueTimeEstimator();
  const snapshots = new SnapshotHistory();
  const playback = playbackFactory(time, () => snapshots.completeSinceUs);
  const curves = new Curves(snapshots);
  const messages = new Messages();
  const lanes = new Lanes();
  const events = new Events();
  const rare = new RareEvents();
  const highlights = new HighlightHistory();
  const setups = new Setups();
  const reclaims = new Reclaims();
  const wantsMessages = signal(false);
  const isVisible = signal(true);
  let logHistory = new LogHistory();

  let latest: StateView | undefined;
  let updatedMs = Number.NEGATIVE_INFINITY;
  let shownUs = 0;
  let moved = 0;
  /** The numbers of the newest event and the newest transition from this console. */
  let lastSeq = 0;
  let lastTransition = 0;
  let names: readonly string[] = [];

  const nameOf = (id: unknown): string => hello.peek()?.cluster.find((n) => n.id === id)?.name ?? `node ${String(id)}`;

  const isSimulatedRun = (): boolean => hello.peek()?.world === 'browser';

  function handleHello(frame: HelloFrame): void {
    const before = hello.peek();
    hello.value = frame;
    setCatalogue(frame.catalogue);
    if (before !== undefined && frame.epoch !== before.epoch)
      handleNewConsole(frame.world !== 'browser' && Math.abs(frame.wallUs - before.wallUs) < sameClockUs);
    const now = frame.cluster.map((n) => n.name);
    if (now.join() === names.join()) return;
    names = now;
    follower.value = undefined;
    curves.clearBacklog();
    snapshots.clear();
  }

  /**
   * Handles a restarted console. Its past replaces that of the previous one, so that this page shows the same as a page
   * that is opened now. Only the curves go on, unless true time restarts too: on another machine, or after a reboot.
   */
  function handleNewConsole(sameClock: boolean): void {
    if (sameClock) curves.copySnapshots();
    else curves.clearBacklog();
    lastSeq = 0;
    lastTransition = 0;
    latest = undefined;
    logHistory = new LogHistory();
    for (const part of [messages, lanes, events.all, rare, highlights, setups, snapshots]) part.clear();
  }

  function addState(received: StateView, atUs: number, nowMs: number): void {
    // A simulated run is short and is recomputed after every edit, so sharing equal parts between its states would only
    // cost time.
    const state = isSimulatedRun() ? received : shareStructure(latest, received);
    time.addTick(atUs, nowMs);
    // A simulated run is computed ahead, so its changes are announced only when they are shown.
    if (latest !== undefined && !isSimulatedRun()) announce(transitionsBetween(latest, state));
    latest = state;
    follower.value ??= (
      state.nodes.find((n) => n.role === 'member' && n.name !== state.leader) ?? state.nodes[0]
    )?.name;
    if (!isSimulatedRun()) snapshots.noteGapBefore(atUs);
    snapshots.push({ atUs, state });
    setups.add(state.setup, atUs);
    // In live mode the next animation frame shows this state, so do not render twice. Do not render for a simulated run
    // either, because it delivers hundreds of snapshots at a time.
    if (isVisible.peek() && !isSimulatedRun() && (shown.peek() === undefined || playback.motion.peek() !== 'live'))
      updateDisplay(nowMs);
  }

  function announce(transitions: readonly Transition[]): void {
    const last = transitions.at(-1);
    if (last !== undefined) announcement.value = describeTransition(last).text;
  }

  function addTransition(transition: NumberedTransition): void {
    const { number, kind, atUs } = transition;
    if (number <= lastTransition) return;
    lastTransition = number;
    const entry = logHistory.add({ ...describeTransition(transition), atUs, topic: `change.${kind}`, kind });
    rare.addTransition(transition, entry);
  }

  /** The backlog's bars already include its events. A page that returns has some of those events. */
  function addBacklog(backlog: BacklogView): void {
    for (const event of backlog.events) if (event.seq > lastSeq) recordEvent(event);
    lanes.restore(backlog.bars, snapshots.last?.atUs);
    lanes.resumeLockAt(backlog.lockSinceUs);
    lastSeq = backlog.lastSeq;
  }

  function addEvent(event: ConsoleEvent): void {
    if (event.seq <= lastSeq) return;
    lastSeq = event.seq;
    lanes.addEvent(event);
    recordEvent(event);
  }

  function recordEvent(received: ConsoleEvent): void {
    const event = reclaims.explain(received);
    const { node, trueUs, kind } = event;
    const sentence = toLogSentence(event, nameOf);
    events.add(event);
    rare.addEvent(event, sentence && logHistory.add({ ...sentence, atUs: trueUs, topic: `${node}.${kind}`, kind }));
  }

  /** Rare changes and playhead jumps are shown at once. Other numbers change only after there was time to read them. */
  function updateDisplay(nowMs: number, minIntervalMs = 0): void {
    playback.settle(nowMs);
    const atUs = playback.at(nowMs);
    if (snapshots.last === undefined) return;
    const snapshot = snapshots.at(atUs);
    const motion = playback.motion.peek();
    const source = { lanes, messages, events, rare, curves, setups };
    const state = snapshot && stateAt(source, snapshot, Math.max(atUs, snapshot.atUs));
    const before = shown.peek();
    const stateChanges = before && state ? transitionsBetween(before, state) : [];
    const isRare =
      moved !== playback.moved.peek() ||
      stateChanges.length > 0 ||
      (before && outlineOf(before)) !== (state && outlineOf(state));
    // A partial state is a new object each time, and would draw a paused picture again with every frame.
    const intervalMs = updateIntervalMs[partial.peek() !== undefined && motion === 'still' ? 'live' : motion];
    if (!isRare && nowMs - updatedMs < Math.max(intervalMs, motion === 'live' ? minIntervalMs : 0)) return;
    const known = state ? undefined : partialStateAt(source, hello.peek()?.cluster ?? [], atUs, snapshots.last.atUs);
    updatedMs = nowMs;
    moved = playback.moved.peek();
    shownUs = snapshot?.atUs ?? atUs;
    batch(() => {
      shown.value = state;
      partial.value = known;
      log.value = logHistory.at(atUs);
      notable.value = rare.notableAt(atUs, maxNotable);
      if (isSimulatedRun()) announce(stateChanges);
    });
  }

  return {
    hello,
    shown,
    partial,
    known: computed(() => shown.value ?? partial.value),
    stateToActOn: () => shown.value ?? (partial.value && latest),
    log,
    notable,
    announcement,
    connection,
    playback,
    messages,
    wantsMessages,
    isVisible,
    lanes,
    events,
    rare,
    highlights,
    setups,
    shownUs: () => shownUs,
    chosen,
    selected,
    time,
    snapshots,
    curves,
    apply(frame, nowMs) {
      batch(() => {
        switch (frame.type) {
          case 'hello':
            handleHello(frame);
            break;
          case 'past':
            curves.addBacklog(frame);
            setups.addBacklog(frame.setups);
            break;
          case 'backlog':
            addBacklog(frame);
            break;
          case 'state':
            addState(frame.state, frame.atUs, nowMs);
            break;
          case 'tick':
            // A `tick` frame has only a part of the state, so it is ignored until a full state has arrived.
            if (latest !== undefined) addState({ ...latest, ...frame.state }, frame.atUs, nowMs);
            break;
          case 'totals':
            if (latest !== undefined) latest = { ...latest, ...frame.state };
            break;
          case 'events':
            frame.events.forEach(addEvent);
            break;
          case 'messages':
            messages.addFrame(frame);
            break;
          case 'highlights':
            highlights.addFrame(frame);
            frame.transitions?.forEach(addTransition);
            if (frame.faults !== undefined) lanes.setFaults(frame.faults);
            break;
        }
      });
    },
    updateDisplay,
  };
}

/** The leaders and the faults, which the display must not show late. */
const outlineOf = ({ nodes, faults }: StateView): string =>
  [nodes.map(({ name, leader }) => name === leader), faults.map(({ id }) => id)].join();
