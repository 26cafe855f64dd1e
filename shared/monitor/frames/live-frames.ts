/**
 * The frames that the console and the web UI exchange over `/live`, and the state that `GET /api/state` returns.
 *
 * This file has only types, so the web UI can share it with the server without bundling a schema library. All values in
 * one state belong to the same instant of true time. `null` means that a value is unknown or that the node gives no
 * estimate.
 *
 * A viewer is a browser that shows the web UI. A tick is a regular update that the console sends to it.
 */

import type { Status } from '../../algorithms/clocks/sync-state.ts';
import type { Algorithm, Mode } from '../../algorithms/elections/config.ts';
import type { ShownVerdict } from '../../checkers/standing.ts';
import type { Verdict } from '../../checkers/verdict.ts';
import type { NodeState } from '../../core/node-state.ts';
import type { WallClock } from '../../core/wall-clock.ts';
import type { SavedBars } from '../../diagrams/bars.ts';
import type { RunInfo } from '../../histories/file/run-record.ts';
import type { ClockLimits } from '../../runtime/clock-limits.ts';
import type { ClockRecord } from '../../runtime/clock-record.ts';
import type { MessageCount } from '../../runtime/history.ts';
import type { Choice, Role } from '../../runtime/node/node.ts';
import type { Slew } from '../../runtime/oracle.ts';
import type { LockStructure } from '../../runtime/view.ts';
import type { JournalUpdate } from '../facts/journal.ts';
import type { ConsoleEvent, ConsoleEventOf, SetupView } from '../facts/records.ts';
import type { Waits } from '../facts/waits.ts';
import type { FaultView } from './fault-view.ts';
import type { Orchestrator } from './shell-commands.ts';

/** `catching-up`: the node has a good estimate of its offset, but the offset is still large. */
export type SyncStatus = Status | 'catching-up';
export type { MessageCount, Role };
export type RuntimeName = 'simulator' | 'processes' | 'docker' | 'browser';

/** One node's clock: the true values, which the node itself does not use, and the node's own estimates. */
export interface ClockView extends ClockRecord {
  /** The disciplined clock (the raw clock plus all corrections) minus true time; positive: this clock is ahead. */
  readonly errorUs: number | null;
  /** This clock minus the leader's, as the node estimates it; positive: this clock is ahead. */
  readonly offsetFromLeaderUs: number | null;
  /** The true value of the same difference. */
  readonly trueOffsetFromLeaderUs: number | null;
  /** The node's error bound: the maximum difference between its estimated and its true offset. */
  readonly boundUs: number | null;
  /**
   * An error bound that is narrower than `boundUs`, because it also assumes that the oscillators keep their rates.
   * Absent if the node cannot compute it.
   */
  readonly steadyUs?: number;
  readonly status: SyncStatus;
  /** The reason for the status, in words; `null` if the node reported none. */
  readonly why: string | null;
  /** The true drift of the raw (uncorrected hardware) clock; positive: it runs fast. */
  readonly driftPpm: number | null;
  /** The rate correction: how much faster than the raw clock this clock runs, without slews. Absent if not known. */
  readonly frequencyPpm?: number;
  readonly slewing: boolean;
  /** Present while the clock slews. */
  readonly slew?: Slew | undefined;
  /** The reading of the disciplined clock at the state's instant. */
  readonly clockUs: number | null;
}

export interface NodeView {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
  readonly state: NodeState;
  /** When the state began; `down` and `starting` count as one. A state that a page rebuilds from events has none. */
  readonly stateSinceUs?: number;
  /** Whether the state is `running`. */
  readonly up: boolean;
  /** The name of the leader that this node follows. */
  readonly leader: string | null;
  readonly term: string | null;
  readonly incarnation: number | null;
  readonly clock: ClockView;
  /** `null` if the node is down or does not use the critical section. */
  readonly mutex: MutexView | null;
  /** Present while the node is down because the user's program failed. */
  readonly failure?: ProgramFailureView;
  /** Present while the console cannot watch the node, because it has another wire version. */
  readonly hasOtherVersion?: true;
}

export interface ProgramFailureView {
  /** On one line: the step at which the program failed, the input of that step, and the cause. */
  readonly summary: string;
  /** The end of what the program printed, such as a stack trace. It may be empty. */
  readonly output: string;
}

/** A member's critical section state. */
export interface MutexView {
  readonly state: 'idle' | 'wanted' | 'held';
  /** The number of its entries that the console has observed. */
  readonly entries: number;
  /** While it wants to enter: the nodes from which it awaits a message, or the one that has the token. */
  readonly waitingFor: readonly string[];
  /**
   * The fencing token of its current entry; `null` outside the critical section, or if the algorithm issues no tokens.
   */
  readonly token: string | null;
}

/** The lock, and the nodes in the critical section. */
export interface LockView extends Partial<Waits> {
  readonly algorithm: string;
  readonly holders: readonly string[];
  readonly entries: number;
}

/** The register that nodes write to in the critical section, as far as the console has observed it. */
export interface LedgerView {
  /** `null` until the first accepted write. */
  readonly value: number | null;
  /** The number of accepted writes. Each critical section makes two. */
  readonly accepted: number;
  readonly refused: number;
  /**
   * The number of accepted writes whose fencing token was lower than that of an earlier write. This happens only if
   * fencing is off.
   */
  readonly stale: number;
  /** The highest fencing token accepted. */
  readonly highest: string | null;
  /** The number of critical sections that overlapped another in true time. */
  readonly overlaps: number;
}

/** The minimum and maximum that a formula allows. `most` is `null` if there is no upper limit. */
export interface LimitsView {
  readonly least: number;
  readonly most: number | null;
}

/** A finished election, with its message counts and the counts expected without faults. */
export interface ElectionView {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
  /**
   * The names of the nodes that started the election, by themselves or on command. `crashed` names the members that
   * were down.
   */
  readonly initiators: readonly string[];
  readonly crashed: readonly string[];
  /** A partition can give several winners. `leader` is the one with the newest term. */
  readonly winners: readonly string[];
  readonly leader: string | null;
  readonly term: string | null;
  /** In true time. */
  readonly beganUs: number;
  /** The time until the last node accepted the new leader. */
  readonly durationUs: number;
  readonly messages: Readonly<
    Record<
      string,
      MessageCount & { readonly expected: { readonly attempted: LimitsView; readonly delivered: LimitsView } }
    >
  >;
  /** The totals over all message kinds. */
  readonly sent: number;
  readonly delivered: number;
  readonly expected: LimitsView;
  /** The messages of an earlier election that arrived during this one. No other count includes them. */
  readonly late: number;
  /** Set if the console may have missed some of its events. */
  readonly isPartial?: true;
  readonly verdict: Verdict;
}

export type { ConsoleEvent, ConsoleEventOf, FaultView, SetupView };

/**
 * Who executes a command. `launcher` is the `lockstep up` process. `hands` is the agent (`lockstep agent`), which
 * controls containers. `inside` is the node or the console itself. `line` is the user, who must run the shell command
 * in the response.
 */
export type CommandExecutor = 'launcher' | 'hands' | 'inside' | 'line';

/** The error of a host's true time, in microseconds; `null` if it is unknown. */
export interface HostClockView {
  /**
   * The source of these values. `counter` is the host's monotonic clock, which cannot be compared with another host's.
   * `played` is a simulated host.
   */
  readonly source: 'counter' | 'chronyd' | 'kernel' | 'played' | 'unknown';
  readonly estimatedUs: number | null;
  readonly maximumUs: number | null;
}

/** A host and the nodes that run on it. */
export interface HostView extends HostClockView {
  readonly nodes: readonly string[];
}

/** The nodes that run one release, and their wire version. */
export interface BuildView {
  readonly version: string;
  readonly wire: number;
  readonly nodes: readonly string[];
}

/** The body of `GET /api/state`. */
export interface StateView {
  /** The console's version of Lockstep. */
  readonly release: string;
  readonly world: RuntimeName;
  /** Of the running nodes that believe that they lead, the one with the highest term. */
  readonly leader: string | null;
  readonly term: string | null;
  readonly truth: string;
  /** If all known nodes run on one host, true time is exact. */
  readonly hosts: readonly HostView[];
  /** The builds of the running nodes. */
  readonly builds: readonly BuildView[];
  readonly nodes: readonly NodeView[];
  /** The largest difference between the disciplined clocks of two members. */
  readonly spreadUs: number | null;
  /** The newest setup that any member reports; `null` until one has reported. */
  readonly setup: SetupView | null;
  /** How far apart correct clocks can be under that setup. */
  readonly clockLimits: ClockLimits;
  readonly verdicts: readonly ShownVerdict[];
  /** Totals since the nodes started. */
  readonly messages: Readonly<Record<string, MessageCount>>;
  /** How much older the verdicts and the last election are than the rest of the state, rounded down to whole seconds. */
  readonly checkDelayUs: number;
  readonly elections: {
    /** `null` until the console has observed a complete election. */
    readonly last: ElectionView | null;
    /** A newer election, which is not over yet, or whose start the checks have not reached. */
    readonly next: 'running' | 'unchecked' | null;
  };
  /** `null` if the cluster runs no lock. */
  readonly mutex: LockView | null;
  /** `null` if the cluster has no ledger. */
  readonly ledger: LedgerView | null;
  /** The active faults, oldest first. */
  readonly faults: readonly FaultView[];
  /** Whether the computer is too busy for the cluster. Only a console knows this and the next. */
  readonly isBusy?: boolean;
  /** The id of a node whose container runs, but that is missing from CLUSTER. */
  readonly unlistedId?: number | null;
}

/** The part of a state that changes with every tick: the leader, the state of each node, and the ledger. */
export type TickView = Pick<StateView, 'leader' | 'term' | 'nodes' | 'spreadUs' | 'mutex' | 'ledger'>;
/** The part of a state that changes slowly: the setup, the counters and the verdicts. */
export type TotalsView = Omit<StateView, keyof TickView>;

/** The response to `GET /api/history`. `run` and `completeUntilUs` come only with `since=0`. */
export interface HistoryResponse<Event = ConsoleEvent> {
  readonly events: readonly Event[];
  /** The value of `since` for the next page: the number of this page's last event, or `since` if it has none. */
  readonly next: number;
  readonly run?: RunInfo;
  readonly completeUntilUs?: number;
}

interface Frame<Type extends string> {
  readonly v: 1;
  readonly seq: number;
  readonly type: Type;
}

/**
 * The first frame. It is sent again when the host's wall clock is changed, or when the executor of a command changes.
 */
export interface HelloFrame extends Frame<'hello'>, WallClock {
  /** The console's version of Lockstep. */
  readonly release: string;
  readonly cluster: readonly { readonly id: number; readonly name: string; readonly role: Role }[];
  readonly world: RuntimeName;
  /** Present on Docker Swarm and Kubernetes. */
  readonly orchestrator?: Orchestrator | undefined;
  readonly grafana: string | null;
  /** The true time at which this console started. A new epoch means that event numbers start again. */
  readonly epoch: number;
  /** The executor of each command; `null` for a read-only viewer. */
  readonly can: Readonly<Record<string, CommandExecutor>> | null;
  /** The algorithms that the cluster can switch to, for each part of the setup. */
  readonly choices: Readonly<Record<Exclude<keyof Choice, 'period' | 'sync'>, readonly string[]>>;
  /** The built-in scenarios whose timeline can run on this cluster. */
  readonly scenarios: readonly { readonly name: string; readonly title: string }[];
  /** The quorums or the tree, if the lock has a fixed structure. */
  readonly structure: LockStructure;
  /** The members' ids in the order of a ring election. Absent if the order is ascending. */
  readonly ring?: readonly number[] | undefined;
  /** The failure detector's shortest timeout; `null` if the cluster holds no elections. */
  readonly timeoutUs: number | null;
  /** Set in a simulated run that holds no election. */
  readonly hasFixedLeader?: boolean;
  /** Set if an election starts only on command. */
  readonly hasManualElections?: boolean;
  /** The settings of a simulated run that no node reports. */
  readonly simulated?: { readonly seed: number; readonly fencing: boolean };
  /** Set in a recording whose nodes do not synchronise their clocks. */
  readonly hasIdleClocks?: boolean;
  /** In a recording, sentences that say what its file lacks. */
  readonly missing?: readonly string[];
}

/** The chart values of the last minute, sent after `hello`. All times are whole microseconds. */
export interface PastFrame extends Frame<'past'> {
  /** Oldest first; every list of `nodes` holds one value for each of these instants. */
  readonly atUs: readonly number[];
  /** In the order of `cluster`. A value is `null` if the node was down or gave no estimate. */
  readonly nodes: readonly PastCurves[];
}

/** The chart values of one node at one instant. */
export interface CurvePoints {
  readonly errorUs: number | null;
  /** The node's true offset minus its estimated offset. */
  readonly deviationUs: number | null;
  readonly boundUs: number | null;
  /** The drift of the raw clock, to one decimal. */
  readonly driftPpm: number | null;
  /** As in `ClockRecord`. It is 0 until the node's first correction. */
  readonly earlyCorrections: number | null;
}

export type PastCurves = Readonly<Record<keyof CurvePoints, readonly (number | null)[]>>;

/** The past up to one event of the console's history. */
export interface BacklogView {
  /** The number of that event. The next `events` frame continues after it. */
  readonly lastSeq: number;
  /** The events of the last minute, and the evidence of the verdicts, in order of `seq`. */
  readonly events: readonly ConsoleEvent[];
  readonly bars: SavedBars;
}

/**
 * Sent before any newer event to viewers that have requested it. It is sent again if the viewer has fallen behind, or
 * if the console has corrected its bars.
 */
export interface BacklogFrame extends Frame<'backlog'>, BacklogView {}

/** A member whose report is overdue, with the time of its last one. The state shows that only a second later. */
export interface Overdue {
  readonly node: number;
  readonly sinceUs: number;
}

/** Sent on connecting, and whenever a node's state or the list of faults changes. */
export interface StateFrame extends Frame<'state'> {
  readonly atUs: number;
  readonly state: StateView;
  readonly overdue: readonly Overdue[];
}

/**
 * Sent ten times a second, or at the viewer's rate. A tick that cannot be sent is dropped, because the next one
 * replaces it.
 */
export interface TickFrame extends Frame<'tick'> {
  readonly atUs: number;
  readonly state: TickView;
  readonly overdue: readonly Overdue[];
}

/** Sent at most once a second, and only if the totals have changed. */
export interface TotalsFrame extends Frame<'totals'> {
  readonly state: TotalsView;
}

/** A batch of history events, without `clock.line` and without individual messages. */
export interface EventsFrame extends Frame<'events'> {
  readonly events: readonly ConsoleEvent[];
}

/** Individual messages, for viewers that have requested them. */
export interface MessagesFrame extends Frame<'messages'> {
  /** All messages sent before this true time have been reported. Only their outcomes can still change. */
  readonly uptoUs: number;
  readonly kinds: readonly string[];
  /** Seven integers for each message: see `shared/monitor/facts/message-outcomes.ts`. */
  readonly rows: readonly number[];
  /** The number of messages that were too many to report. */
  readonly omitted: number;
  /** Set if the console no longer has all requested messages: those sent up to this time may be missing. */
  readonly droppedUntilUs?: number;
}

/** Sent to viewers that have requested it: the entries that are new or have changed, and the new samples of the curve. */
export interface JournalFrame extends Frame<'journal'>, JournalUpdate {}

export type ServerFrame =
  | HelloFrame
  | PastFrame
  | BacklogFrame
  | StateFrame
  | TickFrame
  | TotalsFrame
  | EventsFrame
  | MessagesFrame
  | JournalFrame;

export type UnnumberedFrame<F = ServerFrame> = F extends ServerFrame ? Omit<F, 'v' | 'seq'> : never;

export type ViewerFrame =
  /** `journal` and `backlog` request the frames of those types. */
  | {
      readonly type: 'auth';
      readonly token?: string;
      readonly journal?: boolean;
      readonly backlog?: boolean;
    }
  /**
   * Requests the events after `seq`, the newest one that the viewer has received. The request is ignored if `epoch` is
   * not this console's, because the numbers of another console do not apply.
   */
  | { readonly type: 'resume'; readonly seq: number; readonly epoch?: number }
  /** Requests individual messages: those reported after this true time, and all future ones. */
  | { readonly type: 'want'; readonly messagesSinceUs: number }
  /** Sets how many times a second ticks and events are sent. A viewer without the operator token gets at most four. */
  | { readonly type: 'rate'; readonly hz: number };
