/**
 * The console's state: a record of each node, the cluster's history, the newest snapshot and the verdicts.
 *
 * The monitor has no sockets and no clock, so it can be tested without a cluster. The collector
 * (`services/console/collector.ts`) passes it the nodes' frames and the current time.
 *
 * A node's watermark is the time up to which it has sent all its events.
 */

import type { ElectionConfig } from '../algorithms/elections/config.ts';
import type { MutexAlgorithm, MutexConfig } from '../algorithms/locks/config.ts';
import type { ClockAssumptions } from '../checkers/clock/clock.ts';
import type { FaultPlan } from '../checkers/faults.ts';
import type { MutexCheckerConfig } from '../checkers/mutex/mutex.ts';
import { mergeVerdicts, type Verdict, type VerdictKind } from '../checkers/verdict.ts';
import { isSilent, notedState } from '../core/node-state.ts';
import type { Incarnation, NodeId } from '../core/protocol.ts';
import type { TrueTime } from '../core/time.ts';
import type { RunInfo } from '../histories/file/run-record.ts';
import type { ConfiguredClocks } from '../runtime/clock-limits.ts';
import type { PlannedEntry } from '../runtime/faults/intervals.ts';
import { isLinkCommandName } from '../runtime/faults/types.ts';
import type { HistoryEvent, Note } from '../runtime/history.ts';
import type { RunningAlgorithms } from '../runtime/metrics/kinds.ts';
import { heartbeatTimeoutOf, mutexConfigOf, nodeConfig } from '../runtime/tuning.ts';
import { ActiveFaults } from './active-faults.ts';
import type { Journal } from './facts/journal.ts';
import type { Waits } from './facts/waits.ts';
import { isNth } from './frames/fault-view.ts';
import type { ConsoleEvent, Overdue, RuntimeName, SetupView, StateView } from './frames/live-frames.ts';
import { HistoryRing, type HistoryStore } from './history-ring.ts';
import { JournalWriter } from './journal/writer.ts';
import { toElectionView } from './last-election.ts';
import { LiveChecker } from './live-checker.ts';
import { findWaits } from './lock/find-waits.ts';
import { MessageRows } from './message-rows.ts';
import { NodeStates } from './node-states.ts';
import { EventQueue } from './nodes/event-queue.ts';
import {
  createNodeRecord,
  type NodeRecord,
  recordClockEvent,
  recordEvent,
  recordHello,
  recordWatermark,
} from './nodes/node-record.ts';
import type { NodeFrame } from './nodes/types.ts';
import { Backlog } from './past/backlog.ts';
import { RecentCurves } from './recent-curves.ts';
import { type KeptRuns, RunKeeper } from './resume/run-keeper.ts';
import type { StoredRun } from './resume/stored-run.ts';
import { nextSnapshotTime, type Snapshot, takeSnapshot, withSection } from './snapshot.ts';
import { Suspicions } from './suspicions.ts';
import { SwitchLog } from './switch-log.ts';

export type MonitoredNode = Pick<NodeRecord, 'id' | 'name' | 'role'>;

interface Options {
  readonly history?: HistoryStore;
  /** Written into the histories that are saved from this cluster. */
  readonly origin?: Pick<RunInfo, 'release' | 'config'>;
  readonly faults?: FaultPlan | undefined;
  /** Whether the events of all nodes arrive in order, and `tick` gets their time. */
  readonly isOrdered?: boolean;
  /** Where the checks of a recording end. */
  readonly checkedUntil?: TrueTime | undefined;
  /** For a console that stores its runs. */
  readonly runs?: KeptRuns | undefined;
}

/** A node reports ten times a second. Its report is overdue if it is this far behind that of another node. */
const overdueUs = 300_000;

export class Monitor {
  readonly history: HistoryStore;
  readonly backlog = new Backlog();
  readonly recentCurves = new RecentCurves();
  readonly messages = new MessageRows();
  readonly suspicions = new Suspicions();
  readonly activeFaults = new ActiveFaults();
  readonly switches = new SwitchLog();
  readonly runtime: RuntimeName;
  readonly nodes: readonly NodeRecord[];
  /** The configured lock settings. They apply to whichever lock algorithm runs. */
  readonly lock: MutexConfig;
  /** The configured order of a ring election. */
  readonly ring: ElectionConfig['ring'];
  /** The failure detector's shortest timeout; `null` if the cluster holds no elections. */
  readonly timeoutUs: number | null;
  /** See `StateView`. */
  unlistedId: number | null = null;
  readonly clockSettings: ConfiguredClocks;
  readonly #checker: LiveChecker;
  readonly #states: NodeStates;
  readonly #writer: JournalWriter;
  readonly #keeper: RunKeeper;
  readonly #queue = new EventQueue((event) => this.#keeper.observe(event));
  /** The newest start of an election that any node has reported. */
  #electionStartUs = 0;
  readonly #violations = new Map<string, number>();
  readonly #origin: Options['origin'];
  #snapshot: Snapshot;
  /** The algorithms that the members last reported to run. */
  #running: RunningAlgorithms;

  constructor(
    cluster: readonly MonitoredNode[],
    runtime: RuntimeName,
    clocks: ClockAssumptions,
    election?: ElectionConfig,
    mutex?: MutexConfig & MutexCheckerConfig,
    { history = new HistoryRing(), origin, faults, isOrdered = false, checkedUntil, runs }: Options = {},
  ) {
    this.#origin = origin;
    this.history = history;
    this.runtime = runtime;
    this.clockSettings = clocks.setup ?? nodeConfig('member', 'berkeley');
    this.nodes = cluster.map(({ id, name, role }) => createNodeRecord(id, name, role));
    this.timeoutUs = election === undefined ? null : heartbeatTimeoutOf(election);
    this.ring = election?.ring;
    this.lock = mutex ?? mutexConfigOf({});
    this.#running = { clock: 'berkeley', election, mutex: mutex?.algorithm };
    this.#checker = new LiveChecker(
      { clocks, election, mutex: mutex ?? null, faults, checkedUntil },
      this.nodes,
      isOrdered,
    );
    this.#writer = new JournalWriter(this.nodes, { mutex: this.lock, election, faults }, this.clockSettings);
    this.#keeper = new RunKeeper(this.nodes, this.#writer, { election, faults }, runs);
    this.#states = new NodeStates(this.activeFaults, runtime !== 'browser', (node, note) => {
      const { id, state, stateSinceUs } = node;
      if (note !== undefined) this.recordNote(node, note, isSilent(state) ? { state } : {}, stateSinceUs);
      this.#checker.recordState(id, state);
    });
    this.#snapshot = takeSnapshot(this.nodes, 0 as TrueTime, runtime, this.clockSettings);
  }

  /** The newest snapshot. */
  get snapshot(): Snapshot {
    return this.#snapshot;
  }

  get journal(): Journal {
    return this.#keeper.journal;
  }

  /** What the next console needs to continue the run; `undefined` until the journal has begun. */
  get stored(): StoredRun | undefined {
    const violations = this.#snapshot.state.verdicts.filter(({ isViolated }) => isViolated);
    return this.#keeper.toStored(violations);
  }

  get overdue(): readonly Overdue[] {
    const members = this.nodes.filter(({ id, role }) => role === 'member' && this.#snapshot.up.has(id));
    const newestUs = Math.max(...members.map(({ watermark = 0 }) => watermark));
    return members.flatMap(({ id, watermark = 0 }) =>
      newestUs - watermark > overdueUs ? [{ node: id, sinceUs: watermark }] : [],
    );
  }

  /** The instant that the verdicts and the last election describe. It is behind the snapshot while a node is awaited. */
  get checkedUntilUs(): TrueTime {
    return this.#checker.at;
  }

  get running(): RunningAlgorithms {
    return this.#running;
  }

  get runInfo(): RunInfo | undefined {
    const {
      checkedUntilUs,
      snapshot: { atUs, up },
    } = this;
    const isAwaited = ({ id, stateSinceUs }: NodeRecord): boolean => !up.has(id) && stateSinceUs >= checkedUntilUs;
    const isWaiting =
      this.runtime !== 'browser' && up.size > 0 && (checkedUntilUs < atUs || this.nodes.some(isAwaited));
    return (
      this.#origin && {
        ...this.#origin,
        runtime: this.runtime,
        switches: this.switches.all,
        caveats: this.#checker.caveats,
        ...(isWaiting && { checkedUntilUs }),
      }
    );
  }

  /** Handles a frame from a node. `nowUs` is the console's monotonic clock. */
  handleFrame(node: NodeRecord, frame: Exclude<NodeFrame, { type: 'result' }>, nowUs: number): void {
    switch (frame.type) {
      case 'hello': {
        const previousIncarnation = node.incarnation;
        if (previousIncarnation !== frame.incarnation) this.#endLastProcess(node, frame.processUs);
        recordHello(node, frame.bootId, frame.incarnation as Incarnation);
        for (const event of frame.summary ?? []) recordClockEvent(node, event);
        this.#checker.addHello(node, frame);
        this.#keeper.recordHello(node, nowUs);
        node.setup = frame.setup ?? node.setup;
        if (frame.setup !== undefined && frame.generation !== undefined)
          this.switches.announce({ ...frame.setup, generation: frame.generation });
        node.host = frame.host;
        node.version = frame.version ?? 'unknown';
        if (previousIncarnation === node.incarnation) break;
        this.suspicions.recordRestart(node.id, frame.trueUs);
        this.activeFaults.handleRestart(node.name);
        break;
      }
      case 'events':
        node.unreadable += frame.unreadable?.length ?? 0;
        for (const event of frame.events) {
          const missing = event.seq - node.seq - 1;
          if (!recordEvent(node, event)) continue;
          this.#checker.addEvent(event);
          this.#trackEvent(node, event);
          this.history.append(event);
          if (missing > 0) this.backlog.bars.recordGap(event);
          this.backlog.addEvent(event, this.history.newest);
          this.#queue.add(event);
          this.messages.addEvent(event, this.history.newest);
        }
        break;
      case 'upto':
        recordWatermark(node, frame, nowUs);
        this.suspicions.recordSignOfLife(node.id, frame.trueUs);
        this.activeFaults.handleWatermark(node.name, frame.trueUs);
        break;
      case 'down':
        this.handleDisconnect(node, true, Number.POSITIVE_INFINITY);
        this.activeFaults.begin({
          verb: 'kill',
          args: [node.name],
          untilUs: nowUs + frame.forUs,
          undo: { verb: 'restart', args: [node.name] },
        });
        break;
      case 'failed':
        this.handleDisconnect(node, true, Number.POSITIVE_INFINITY);
        node.expectedUntilUs = 0;
        node.failure = { summary: frame.summary, output: frame.output };
        break;
    }
  }

  /** A silent process has left no last report to count from, but it had ended before the next one began. */
  #endLastProcess(node: NodeRecord, nextProcessUs = Number.POSITIVE_INFINITY): void {
    const { atUs } = this.#snapshot;
    if (node.state === 'running') this.#states.set(node, 'down', atUs);
    else if (isSilent(node.state))
      this.#states.set(node, 'down', Math.max(node.stateSinceUs, Math.min(atUs, nextProcessUs)));
  }

  /**
   * Records that the console has no connection to a running node. `isGone` is `false` if the process may still exist.
   * `absentUntilUs` is a time at which it certainly did not.
   */
  handleDisconnect(node: NodeRecord, isGone = true, absentUntilUs = node.absentUntilUs): void {
    node.connected = false;
    node.gone ||= isGone;
    if (isGone) this.#keeper.recordGone(node.id);
    node.absentUntilUs = absentUntilUs;
  }

  /**
   * Adds an event that the console creates itself to the history: a command for a node, or an observation about a node.
   */
  recordNote(
    node: NodeRecord,
    kind: Note,
    fields: Readonly<Record<string, unknown>>,
    atUs: number = this.#snapshot.atUs,
  ): void {
    const note = {
      ...fields,
      seq: 0,
      node: node.id,
      incarnation: node.incarnation ?? 0,
      trueUs: atUs,
      clockUs: null,
      lamport: 0,
      vector: {},
      hybrid: { l: atUs, c: 0 },
      kind,
    };
    this.history.append(note as ConsoleEvent);
    this.backlog.addEvent(note as ConsoleEvent, this.history.newest);
    // A process has not ended before its last event.
    const trueUs = notedState(note) === 'down' ? Math.max(atUs, node.lastEventUs) : atUs;
    this.#queue.add({ ...note, trueUs } as unknown as HistoryEvent);
    if (kind === 'command.result' && fields.ok === true) this.#states.recordCommand(node, fields.verb);
  }

  /** Takes a recording's note that a node's silence begins or ends. */
  replayNote(node: NodeRecord, note: HistoryEvent): void {
    this.#checker.addEvent(note);
    node.watermark = undefined;
    this.#states.set(node, notedState(note) ?? node.state, note.trueUs);
  }

  /** Adds entries to the timeline of a simulated cluster. */
  schedule(entries: readonly PlannedEntry[]): void {
    this.#checker.checks.schedule(entries);
  }

  /** Records that the console itself stalled for `gapUs` microseconds. */
  handleStall(gapUs: number): void {
    this.#checker.handleStall(gapUs);
  }

  /** Takes the next snapshot and checks the history up to its time. */
  tick(nowUs: number): Snapshot {
    const atUs = nextSnapshotTime(this.nodes, this.#snapshot.atUs, nowUs);
    this.#states.update(this.nodes, atUs, nowUs);
    const snapshot = takeSnapshot(this.nodes, atUs, this.runtime, this.clockSettings);
    this.#checker.checkUpTo(this.nodes, snapshot.atUs, snapshot.up, nowUs);
    this.suspicions.classifyDue(snapshot.atUs);
    if (snapshot.state.setup !== this.#snapshot.state.setup)
      this.#running = runningOf(snapshot.state.setup) ?? this.#running;
    const { checks, at: checkedUs } = this.#checker;
    const verdicts = this.#checker.verdicts();
    for (const { rule, verdict, isViolated } of verdicts) {
      const before = this.#snapshot.state.verdicts.find((v) => v.rule === rule);
      if (isViolated && (verdict !== before?.verdict || !before.isViolated))
        this.#violations.set(`${rule} ${verdict}`, this.violations(rule, verdict) + 1);
    }
    this.#writeJournal(snapshot);
    const isRunning = this.journal.lastAt('election')?.isOver === false;
    const next = this.#electionStartUs > this.checkedUntilUs ? 'unchecked' : isRunning ? 'running' : null;
    const last = checks.elections?.last(checkedUs);
    const elections = { last: last ? toElectionView(last, this.nodes, last.verdict) : null, next } as const;
    const checkDelayUs = verdicts.length === 0 ? 0 : Math.max(0, Math.floor((atUs - this.checkedUntilUs) / 1e6) * 1e6);
    this.#snapshot = {
      ...snapshot,
      state: {
        ...snapshot.state,
        verdicts: this.#withEarlierViolations(verdicts),
        elections,
        checkDelayUs,
        faults: this.activeFaults.at(nowUs),
        ...(this.runtime === 'docker' && { unlistedId: this.unlistedId }),
        ...this.#mutexState(snapshot, nowUs),
      },
    };
    this.recentCurves.addSnapshot(this.#snapshot);
    this.messages.tick(this.#snapshot.atUs);
    this.backlog.addSnapshot(this.nodes, this.#snapshot);
    return this.#snapshot;
  }

  /** The nodes may have started before the console. Their first events must not come one node after another. */
  #writeJournal({ atUs, state }: Snapshot): void {
    const { beganAt, checks, at: checkedUs } = this.#checker;
    if (beganAt === undefined && !this.#keeper.canContinue()) return;
    const elections = checks.elections?.takeRecent(checkedUs) ?? [];
    const checked = { beganUs: beganAt, untilUs: checkedUs, setup: state.setup, elections };
    // A continued run begins with all that the nodes have kept. A recent sign of an absent node is from before its crash.
    const isContinuing = this.#keeper.continued !== undefined && !this.#keeper.hasBegun;
    this.#keeper.advanceTo(this.#queue.deliverUpTo(atUs, isContinuing ? [] : this.nodes), checked);
  }

  /** Adds what the earlier consoles of this run have found. */
  #withEarlierViolations(verdicts: readonly Verdict[]): readonly Verdict[] {
    const earlier = this.#keeper.continued?.violations ?? [];
    return earlier.length === 0 ? verdicts : mergeVerdicts(verdicts, earlier);
  }

  #trackEvent(node: NodeRecord, event: HistoryEvent): void {
    this.suspicions.recordSignOfLife(node.id, event.trueUs);
    if (event.kind === 'election.started') this.#electionStartUs = Math.max(this.#electionStartUs, event.trueUs);
    if (event.kind === 'node.switched') this.switches.observe(event);
    if (event.kind === 'heartbeat.suspected') this.suspicions.recordSuspicion(event.peer, event.trueUs);
  }

  /** Returns who is in the critical section, who waits for what, and the state of the ledger. */
  #mutexState({ atUs, state: { nodes } }: Snapshot, nowUs: number): Pick<StateView, 'nodes' | 'mutex' | 'ledger'> {
    const { mutex: algorithm } = this.running;
    const { members } = this.#writer.lockFacts;
    const waits = algorithm && this.#findWaits(atUs, algorithm, nowUs);
    // A silent node has not left, as for the checkers.
    const holders = this.nodes.flatMap(({ id, name, state }) =>
      (state === 'running' || isSilent(state)) && members.get(id)?.phase === 'held' ? [name] : [],
    );
    const entries = [...members.values()].reduce((sum, member) => sum + member.entries, 0);
    const ledger = this.nodes.find(({ role }) => role === 'ledger')?.ledger;
    return {
      nodes: nodes.map((node) => withSection(node, members.get(node.id as NodeId), waits)),
      mutex: algorithm === undefined ? null : { algorithm, holders, entries, ...waits },
      ledger: ledger === undefined ? null : { ...ledger, overlaps: this.#checker.checks.mutex?.overlaps ?? 0 },
    };
  }

  #findWaits(atUs: number, algorithm: MutexAlgorithm, nowUs: number): Waits {
    const { lockFacts } = this.#writer;
    // A node that is down records no fault of its links.
    const injected = this.activeFaults
      .at(nowUs)
      .flatMap((one) => (isLinkCommandName(one.verb) && !isNth(one) ? [one.verb] : []));
    const find = (id: number): NodeRecord | undefined => this.nodes.find((node) => node.id === id);
    return findWaits(lockFacts, {
      atUs,
      algorithm,
      linkFaults: [...lockFacts.linkFaultsAt(atUs), ...injected],
      stateOf: (id) => find(id)?.state ?? 'down',
      nameOf: (id) => find(id)?.name ?? `${id}`,
    });
  }

  /** Returns how often a violation has changed the invariant's verdict to `verdict`. */
  violations(rule: string, verdict: VerdictKind): number {
    return this.#violations.get(`${rule} ${verdict}`) ?? 0;
  }
}

const runningOf = (setup: SetupView | null): RunningAlgorithms | undefined =>
  setup === null
    ? undefined
    : {
        clock: setup.clock,
        election: { algorithm: setup.election, mode: setup.mode },
        mutex: setup.mutex ?? undefined,
      };
