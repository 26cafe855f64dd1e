/**
 * The words of Berkeley's algorithm: what is configured, what travels, what happens, what a node remembers.
 */
import type { Incarnation, Member, NodeId, Protocol, Step } from '../../protocol.ts';
import { type Duration, milliseconds, type Ppm, ppm, type RawTime, seconds } from '../../time.ts';
import type { Average } from '../agreement.ts';
import { type CorrectionPolicy, defaultPolicy } from '../correction.ts';
import type { Discipline, Fitted } from '../disciplines/index.ts';
import type { Told } from '../estimation/remote-target.ts';
import type { Track } from '../estimation/track.ts';
import type { Holdover } from '../holdover.ts';
import type { Round, StatusChanged, SyncState } from '../sync-state.ts';
import type { Message } from './messages.ts';
import type { Change, Trusts } from './outliers.ts';
import type { PeerReading, Probed, Sent } from './probes.ts';

export interface Config {
  /** From the start of one round to the start of the next. */
  readonly period: Duration;
  /** From hearing of its leadership to the first round of a coordinator that was never corrected; another begins at once. */
  readonly settle: Duration;
  /** How clocks are read and run: along lines, each peer's probes spread evenly over the period, or by offsets alone. */
  readonly discipline: Discipline;
  /** How many probes each peer is sent in a round, all at once where nothing is known of it yet. */
  readonly probes: number;
  /** How long the coordinator waits for reports before it averages what it has. */
  readonly gather: Duration;
  readonly average: Average;
  /** Clocks further apart than this are not averaged together. */
  readonly gamma: Duration;
  /** The drift a bound allows for. */
  readonly rho: Ppm;
  readonly policy: CorrectionPolicy;
  /** Without an adjustment for this long, nothing is claimed any more. */
  readonly voidAfter: Duration;
  /** Plants a bug (`mutants.ts`). */
  readonly plant?: (rule: Protocol<Berkeley>) => Protocol<Berkeley>;
}

export const defaults: Config = {
  period: seconds(2),
  discipline: 'strip',
  settle: milliseconds(500),
  probes: 5,
  gather: milliseconds(250),
  average: 'gamma',
  gamma: milliseconds(20),
  rho: ppm(200),
  policy: defaultPolicy,
  voidAfter: seconds(1000),
};

export interface Berkeley {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'berkeley.round' | 'berkeley.probe' | 'berkeley.gather' | 'berkeley.silence';
  readonly command: never;
  readonly event: Event;
}

/** The `reason` of a round without any reply. Do not reword it: a scenario looks for this text, also in histories that earlier releases wrote. */
export const noPeerAnswered = 'no peer answered';

export type Event =
  | { readonly kind: 'berkeley.round-started'; readonly round: number; readonly polled: number }
  | ({ readonly kind: 'berkeley.sampled' } & Omit<PeerReading, 'asOf' | 'rate' | 'steady'>)
  | {
      readonly kind: 'berkeley.round-finished';
      readonly round: number;
      readonly average: Duration;
      readonly agreeing: number;
      readonly heard: number;
      /** Whose clocks had a say, and by what rule. */
      readonly averaged: readonly NodeId[];
      readonly rule: Average;
    }
  | { readonly kind: 'berkeley.round-refused'; readonly round: number; readonly reason: string }
  | { readonly kind: 'berkeley.adjusted'; readonly round: number; readonly by: Duration; readonly how: 'step' | 'slew' }
  | { readonly kind: 'berkeley.ignored'; readonly reason: 'stale-term' | 'stale-round' | 'not-leader' | 'unasked' | 'panic'; readonly from: NodeId }
  | Change
  | Fitted
  | StatusChanged;

/** What is known of a peer: its raw clock, and what it told of its target clock in which round. */
export interface Followed {
  readonly track: Track;
  readonly told: Told;
  /** Which start of the peer that was. */
  readonly start: Incarnation;
  readonly round: number;
  readonly roundTrip: Duration;
  /** How many exchanges there were with it since its line was last laid. */
  readonly fresh: number;
  /** Whether an exchange contradicted the earlier ones since its clock was last adjusted. */
  readonly jumped: boolean;
  /** During holdover: its target clock as the previous coordinator left it, and the round of that correction. */
  readonly held: { readonly clock: Told; readonly since: Round } | undefined;
}

export interface Gathering {
  readonly sent: Sent;
  /** Which start of each peer was heard last. */
  readonly starts: ReadonlyMap<NodeId, Incarnation>;
  readonly probed: ReadonlyMap<NodeId, Probed>;
  readonly inStep: ReadonlyMap<NodeId, Round>;
  /** How many probes were sent, where they are spread over the period. */
  readonly spread: number;
}

export interface State {
  readonly member: Member;
  readonly sync: SyncState;
  readonly round: number;
  /** The coordinator's round under way: when it sent the probes, what they say so far, and in which round each clock was last corrected. */
  readonly gathering: Gathering | undefined;
  /** What the coordinator knows of each peer's raw clock. */
  readonly followed: ReadonlyMap<NodeId, Followed>;
  /** When this node became coordinator, and its own clock at that time if that was in step. */
  readonly holdover: { readonly began: RawTime; readonly own: (Holdover & { readonly since: Round }) | undefined } | undefined;
  /** Whom the coordinator trusts, and when its last round was completed on its raw clock. */
  readonly trusts: Trusts;
  readonly completed: RawTime | undefined;
  /** The round this peer reported in last, and whether it was adjusted since. */
  readonly reported: { readonly round: number; readonly adjusted: boolean } | undefined;
}

/** Something that was not obeyed, and why. */
export const ignored = (state: State, reason: Extract<Event, { kind: 'berkeley.ignored' }>['reason'], from: NodeId): Step<Berkeley> => ({
  state,
  effects: [{ kind: 'emit', event: { kind: 'berkeley.ignored', reason, from } }],
});
