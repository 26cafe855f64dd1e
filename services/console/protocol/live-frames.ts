/**
 * What the control room and its page say to each other over `/live`, and the state that `GET /api/state` answers.
 *
 * Types only, so that the page, which may hold no schema compiler, shares them with the server that checks the frames.
 * Every number of one state belongs to one instant of true time. `null` means that nothing is claimed or known.
 */

import type { Status } from '../../../shared/clocks/sync-state.ts';
import type { Algorithm, Mode } from '../../../shared/elections/config.ts';
import type { RunInfo } from '../../../shared/formats/run-record.ts';
import type { Header } from '../../../shared/history.ts';
import type { Catalogue } from '../../../shared/node/catalogue.ts';
import type { Choice } from '../../../shared/node.ts';
import type { LockStructure } from '../../../shared/view.ts';

/** A clock that knows where it should be, and is far from there, is catching up. */
export type SyncStatus = Status | 'catching-up';
export type Role = 'member' | 'device' | 'ledger';
export type WorldName = 'simulator' | 'processes' | 'docker' | 'browser';
export type VerdictWord = 'holds' | 'at-risk' | 'expected-violation' | 'bug' | 'inconclusive';

/** One node's clock as the oracle knows it, and as the node itself claims it to be. */
export interface ClockView {
  /** The disciplined clock minus true time; positive: this clock is fast. */
  readonly errorUs: number | null;
  /** The leader's clock minus this one, as the node estimates it; positive: the leader is ahead. */
  readonly offsetUs: number | null;
  /** The same difference as it truly is. */
  readonly trueOffsetUs: number | null;
  /** How far the node claims its offset may be from the true one. */
  readonly boundUs: number | null;
  /** The same on the further condition that crystals are steady; left out where the node cannot tell. */
  readonly steadyUs?: number;
  readonly status: SyncStatus;
  /** Why the status is what it is, as the node told it; `null` where it did not. */
  readonly why: string | null;
  /** The true rate of the raw clock; positive: it runs fast. */
  readonly driftPpm: number | null;
  readonly slewing: boolean;
  /** What the disciplined clock shows at the state's instant. */
  readonly clockUs: number | null;
}

export interface NodeView {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
  readonly up: boolean;
  /** The name of the node it follows. */
  readonly leader: string | null;
  readonly term: string | null;
  readonly incarnation: number | null;
  readonly clock: ClockView;
  /** `null` for a node that is down, and for one that takes no critical section. */
  readonly mutex: MutexView | null;
}

/** Where a member stands with the critical section. */
export interface MutexView {
  readonly state: 'idle' | 'wanted' | 'held';
  /** How often it was inside, as far as the control room has heard. */
  readonly entries: number;
  /** Names of those for whose answer it waits. */
  readonly waitingFor: readonly string[];
  /** The fencing token with which it is inside; `null` outside, and where the algorithm issues none. */
  readonly token: string | null;
}

/** The register that critical sections write to, as far as the control room has heard. */
export interface LedgerView {
  /** `null` until it took a write. */
  readonly value: number | null;
  /** Writes, of which a section makes two. */
  readonly accepted: number;
  readonly refused: number;
  /** Of those accepted: with a token that was older than one seen before, since fencing is off. */
  readonly stale: number;
  /** The highest fencing token that it took. */
  readonly highest: string | null;
  /** Critical sections that overlapped another in true time. */
  readonly overlaps: number;
}

export interface VerdictView {
  readonly rule: string;
  readonly verdict: VerdictWord;
  readonly detail: string;
  /** The events that prove it, the earliest first. */
  readonly evidence?: readonly EvidenceView[] | undefined;
}

/** An event as its node numbered it: `seq` counts within one start of the node, and is nought for what nobody told. */
export interface EvidenceView {
  readonly node: number;
  readonly incarnation: number;
  readonly seq: number;
  readonly kind: string;
  readonly trueUs: number;
}

/** What became of the messages of one kind. */
export interface MessageCount {
  readonly attempted: number;
  readonly delivered: number;
  readonly dropped: number;
  readonly unanswered: number;
}

/** What a closed form allows; `most` is `null` where it names no limit. */
export interface LimitsView {
  readonly least: number;
  readonly most: number | null;
}

/** An election that is over: what it cost, beside what the closed forms say of one without faults. */
export interface ElectionView {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
  /** Names of those who called by themselves or were told to, and of the members that were down. */
  readonly initiators: readonly string[];
  readonly crashed: readonly string[];
  readonly leader: string | null;
  readonly term: string | null;
  /** In true time. */
  readonly beganUs: number;
  /** Until the last process followed somebody anew. */
  readonly durationUs: number;
  readonly messages: Readonly<
    Record<string, MessageCount & { readonly expected: { readonly attempted: LimitsView; readonly delivered: LimitsView } }>
  >;
  /** All kinds together. */
  readonly delivered: number;
  readonly expected: LimitsView;
  readonly verdict: VerdictView;
}

/** What the cluster runs, and since which change; nought is what it was started with. */
export interface SetupView extends Choice {
  readonly number: number;
}

/** Something that an operator did, and that is still in force. */
export interface FaultView {
  readonly id: number;
  readonly verb: string;
  /** As in the command, without how long. */
  readonly args: readonly (string | number)[];
  /** The instant of true time of the last picture before it: it began a tenth of a second later at most. */
  readonly sinceUs: number;
  /** The instant of true time at which it ends by itself; `null` where it lasts until it is undone. */
  readonly untilUs: number | null;
  /** The command that ends it now. */
  readonly undo: { readonly verb: string; readonly args: readonly (string | number)[] };
}

/** Who carries a command out: a launcher, a helper on the host, the node itself, or nobody but the operator who types the line that is answered. */
export type Way = 'launcher' | 'hands' | 'inside' | 'line';

/** How far the true time of a host may be from that of others, in microseconds; `null` where nobody knows. */
export interface HostClockView {
  /** Who says so; `counter`: the host's own counter, which means nothing elsewhere. */
  readonly source: 'counter' | 'chronyd' | 'kernel' | 'played' | 'unknown';
  readonly estimatedUs: number | null;
  readonly maximumUs: number | null;
}

/** A host, and who runs on it. */
export interface HostView extends HostClockView {
  readonly nodes: readonly string[];
}

/** Nodes of one version, and the wire version that they speak; nought where they did not say. */
export interface BuildView {
  readonly version: string;
  readonly wire: number;
  readonly nodes: readonly string[];
}

/** The body of `GET /api/state`. */
export interface StateView {
  readonly world: WorldName;
  /** The name of the leader of the highest term among the nodes that are up; nobody where that leader is down. */
  readonly leader: string | null;
  readonly term: string | null;
  readonly truth: string;
  /** One, as long as all that was heard of runs on it: then true time is exact. */
  readonly hosts: readonly HostView[];
  /** Of the nodes that are up; more than one while the cluster is being updated. The oldest comes first. */
  readonly builds: readonly BuildView[];
  readonly nodes: readonly NodeView[];
  /** The largest difference between the disciplined clocks of two members. */
  readonly spreadUs: number | null;
  /** As the member says that has heard of the newest change; `null` until one has said anything. */
  readonly setup: SetupView | null;
  readonly verdicts: readonly VerdictView[];
  /** Totals since the nodes started. */
  readonly messages: Readonly<Record<string, MessageCount>>;
  /** `last` is `null` until the control room has seen an election through. */
  readonly elections: { readonly last: ElectionView | null };
  /** How the critical section is guarded, and who is inside; `null` where nobody takes it. */
  readonly mutex: { readonly algorithm: string; readonly holders: readonly string[]; readonly entries: number } | null;
  /** `null` where the cluster has no ledger. */
  readonly ledger: LedgerView | null;
  /** The oldest first. */
  readonly faults: readonly FaultView[];
}

/** The part of a state that is another at every instant: who leads, where each node stands, and what the ledger holds. */
export type MomentView = Pick<StateView, 'leader' | 'term' | 'nodes' | 'spreadUs' | 'mutex' | 'ledger'>;
/** The rest: what runs, what was counted and what is judged of it. */
export type TotalsView = Omit<StateView, keyof MomentView>;

/** `T` with plain numbers in place of branded ones. */
type Unbranded<T> = T extends number ? number : { readonly [K in keyof T]: Unbranded<T[K]> };
type PlainHeader = Unbranded<Header>;

/**
 * An entry of the console's history, as `GET /api/history` returns it: a `HistoryEvent` of a node, or a note that the console added
 * (`noteKinds`). `seq` counts over all nodes. Live frames omit `vector` and `hybrid`, which are half the size of most events.
 */
export interface ConsoleEvent extends Omit<PlainHeader, 'clockUs' | 'vector' | 'hybrid'>, Partial<Pick<PlainHeader, 'vector' | 'hybrid'>> {
  readonly clockUs: number | null;
  readonly kind: string;
  readonly [field: string]: unknown;
}

/** The response to `GET /api/history`. `run` and `completeUntilUs` come only with `since=0`, and not from a console of release 0.1.0. */
export interface HistoryResponse<Event = ConsoleEvent> {
  readonly events: readonly Event[];
  /** The value of `since` for the next page. */
  readonly next: number;
  readonly run?: RunInfo;
  readonly completeUntilUs?: number;
}

/** First, and again whenever the host's wall clock was set, or commands are carried out by somebody else. */
export interface HelloFrame {
  readonly v: 1;
  readonly seq: number;
  readonly type: 'hello';
  readonly cluster: readonly { readonly id: number; readonly name: string; readonly role: Role }[];
  readonly world: WorldName;
  /** The wall clock minus true time, so that clocks can be shown as time of day. */
  readonly wallUs: number;
  readonly grafana: string | null;
  /** The instant of true time at which this console started: where it is another, the history is numbered anew. */
  readonly epoch: number;
  /** By whom each verb is carried out; `null` for viewers who may only watch. */
  readonly can: Readonly<Record<string, Way>> | null;
  /** What the cluster can be switched to, part by part. */
  readonly choices: Readonly<Record<keyof Choice, readonly string[]>>;
  readonly catalogue: Catalogue;
  /** Whose timeline can be played on this cluster. */
  readonly scenarios: readonly { readonly name: string; readonly title: string }[];
  /** Who asks whom by design, where a lock has a fixed structure. */
  readonly structure: LockStructure;
}

/** The last minute, after `hello`: what the curves of each tick would have been. All numbers are whole microseconds. */
export interface PastFrame {
  readonly v: 1;
  readonly seq: number;
  readonly type: 'past';
  /** Oldest first; every list of `nodes` holds one value for each of these instants. */
  readonly atUs: readonly number[];
  /** In the order of `cluster`; `null` where the node was down or claimed nothing. */
  readonly nodes: readonly PastCurves[];
}

export interface PastCurves {
  readonly errorUs: readonly (number | null)[];
  /** The offset that the node estimated minus the true one. */
  readonly deviationUs: readonly (number | null)[];
  readonly boundUs: readonly (number | null)[];
}

/** On connecting, and whenever the membership changes. */
export interface StateFrame {
  readonly v: 1;
  readonly seq: number;
  readonly type: 'state';
  readonly atUs: number;
  readonly state: StateView;
}

/** Ten times a second, or as often as the page may have it; a newer one replaces an older one that could not be sent. */
export interface TickFrame {
  readonly v: 1;
  readonly seq: number;
  readonly type: 'tick';
  readonly atUs: number;
  readonly state: MomentView;
}

/** Once a second at most, where something of it has changed. */
export interface TotalsFrame {
  readonly v: 1;
  readonly seq: number;
  readonly type: 'totals';
  readonly state: TotalsView;
}

/** A batch of the history, without `clock.line` and without single messages. */
export interface EventsFrame {
  readonly v: 1;
  readonly seq: number;
  readonly type: 'events';
  readonly events: readonly ConsoleEvent[];
}

/** Single messages, for pages that have asked for them. */
export interface MessagesFrame {
  readonly v: 1;
  readonly seq: number;
  readonly type: 'messages';
  /** Of what was sent before this instant of true time, nothing new will be told but what became of it. */
  readonly uptoUs: number;
  readonly kinds: readonly string[];
  /** Seven whole numbers for each message: see `columns` in `fates.ts`. */
  readonly rows: readonly number[];
  /** Three numbers for each link of which messages were left out: from, to, and how many. */
  readonly more: readonly number[];
}

export type ServerFrame = HelloFrame | PastFrame | StateFrame | TickFrame | TotalsFrame | EventsFrame | MessagesFrame;

export type PageFrame =
  | { readonly type: 'auth'; readonly token?: string }
  /**
   * The `seq` of the newest event the page has seen: send what came after it. It was seen of the console of this epoch;
   * of any other it says nothing, and is ignored.
   */
  | { readonly type: 'resume'; readonly seq: number; readonly epoch?: number }
  /** Single messages from now on, and those that were told of after this instant of true time. */
  | { readonly type: 'want'; readonly messagesSinceUs: number }
  /** Ticks and events a second; a viewer without the operator's token gets four at most. */
  | { readonly type: 'rate'; readonly hz: number };
