/**
 * The highlights of a run: the last time that the clocks came together, the last election, the last change of the
 * cluster and the last crash. The console retains them for as long as they are the last, so the web UI can show them to
 * a viewer who comes late. Times are in microseconds of true time.
 */

import type { NodeState } from '../../core/node-state.ts';
import type { Reason } from '../../core/reasons.ts';
import type { FaultView } from './fault-view.ts';
import type { MessageRowOutcome } from './message-outcomes.ts';
import type { WaitView } from './waits.ts';

export interface ClockSample {
  readonly atUs: number;
  /** The error of each clock, in the order of `cluster`. It is `null` for the ledger and for a node that is down. */
  readonly errorsUs: readonly (number | null)[];
}

/** The clocks from the moment at which they were apart. */
export interface ConvergenceView {
  readonly fromUs: number;
  /**
   * `start` is the start of the cluster, and `console` that of a console which found it running. `jump` is an injected
   * step of clocks, such as a scramble. `restart` brought back a node's own error.
   */
  readonly cause: 'start' | 'console' | 'jump' | 'restart';
  /** The nodes that jumped or restarted. */
  readonly nodes: readonly number[];
  /** Since when the clocks have agreed; `null` if they do not agree yet. */
  readonly togetherUs: number | null;
  /** Only the corners of the curves. After the last sample, no clock moved visibly until the clocks agreed. */
  readonly samples: readonly ClockSample[];
}

export interface ElectionMessage {
  readonly kind: string;
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  readonly delayUs: number;
  readonly outcome: MessageRowOutcome;
  /** The ids that a message of the ring election has collected. The first is its initiator. */
  readonly list?: readonly number[];
}

export interface ElectionStart {
  readonly node: number;
  readonly atUs: number;
  /** As in the event `election.started`. */
  readonly why: string;
  readonly reason: Reason;
  /** Present if the node started because it suspected its leader. */
  readonly suspicion?: { readonly atUs: number; readonly why: string };
}

/** The steps of one election, from its first start to the arrival of its last message. */
export interface ElectionSteps {
  readonly fromUs: number;
  readonly toUs: number;
  /** The algorithm that ran at that time. */
  readonly algorithm: string;
  readonly mode: string;
  readonly starts: readonly ElectionStart[];
  /** Each time that a member accepted a leader, which is itself if it won. */
  readonly results: readonly { readonly node: number; readonly leader: number; readonly atUs: number }[];
  /** The periods in which members did not run. `null` is a time long before, or after, the election. */
  readonly absences: readonly {
    readonly node: number;
    readonly fromUs: number | null;
    readonly toUs: number | null;
    readonly state: Exclude<NodeState, 'running'>;
    readonly isCrash: boolean;
    /** Set for the period before the member's first start. */
    readonly isBeforeStart?: true;
  }[];
  /** In order of sending. Of a very long election, these are only the first of `messageCount`. */
  readonly messages: readonly ElectionMessage[];
  readonly messageCount: number;
  /** These three are the same as in the state's last election. */
  readonly delivered: number;
  readonly winners: readonly number[];
  readonly durationUs: number;
  /** The arrivals of messages of an earlier election. */
  readonly late: readonly { readonly node: number; readonly atUs: number }[];
  /** Whether its nodes have been silent for longer than any of the algorithm's timeouts. */
  readonly isOver: boolean;
  /** Whether the console may have missed some of its steps. */
  readonly isPartial: boolean;
}

export interface ChangeView {
  readonly fromUs: number;
  /** A `silent` node is paused or unreachable. */
  readonly kind: 'crashed' | 'stopped' | 'silent' | 'started' | 'restarted' | 'resumed' | 'partitioned' | 'healed';
  readonly nodes: readonly number[];
}

/** A step of `node` after a crash. */
export type CrashStep = { readonly atUs: number; readonly node: number } & (
  | { readonly kind: 'restarted' | 'leader' | 'regenerated' | 'entered' }
  /** It became the coordinator, and grants nothing for `graceUs`. */
  | { readonly kind: 'coordinator'; readonly graceUs: number }
  /** Its message went to a member that was down. */
  | { readonly kind: 'undelivered'; readonly to: number; readonly message: 'GRANT' | 'TOKEN' }
  /** `grantedUs` is the time of the last GRANT, if that is known. */
  | {
      readonly kind: 'reclaimed';
      readonly from: number;
      readonly why: 'lease' | 'restart' | 'suspicion';
      readonly grantedUs: number | null;
    }
  /** It passed the token on to the member after `past`, or entered without the permission of `past`. */
  | { readonly kind: 'skipped'; readonly past: number; readonly isOnRing: boolean }
  /** By this time, these members waited for its restart. */
  | { readonly kind: 'waited'; readonly waits: readonly WaitView[] }
);

/** The last crash of a member, what that member was doing, and how the lock went on. */
export interface CrashView {
  readonly fromUs: number;
  readonly node: number;
  readonly how: 'crashed' | 'stopped';
  readonly phase: 'idle' | 'wanted' | 'held';
  /** The leader is the `coordinator` if the lock has one. */
  readonly role: 'follower' | 'leader' | 'coordinator';
  readonly hadToken: boolean;
  readonly steps: readonly CrashStep[];
}

/** A node's new state, or a change of the cluster's leader. */
export type Transition = {
  /** When it happened, if that is known. */
  readonly atUs?: number | undefined;
} & (
  | { readonly kind: 'node-state'; readonly name: string; readonly state: NodeState }
  | { readonly kind: 'no-leader' }
  | { readonly kind: 'new-leader'; readonly name: string; readonly term: string | null }
);

/** `number` counts the transitions that this console has seen. */
export type NumberedTransition = Transition & { readonly number: number; readonly atUs: number };

/** The time span of a fault that an operator injected. */
export interface FaultSpan {
  readonly fault: FaultView;
  /** The leader when the fault began. */
  readonly leader: string | null;
  readonly fromUs: number;
  /** `null` while the fault lasts. */
  readonly toUs: number | null;
}

export interface Highlights {
  readonly convergence: ConvergenceView | null;
  readonly election: ElectionSteps | null;
  readonly change: ChangeView | null;
  readonly crash: CrashView | null;
  /** The failure detector's shortest timeout; `null` if the cluster holds no elections. */
  readonly timeoutUs: number | null;
  /**
   * The members whose reports are overdue, with the time of their last one. The state shows that only a second
   * later.
   */
  readonly overdue: readonly { readonly node: number; readonly sinceUs: number }[];
  /** These two cover the last ten minutes, oldest first. */
  readonly transitions: readonly NumberedTransition[];
  readonly faults: readonly FaultSpan[];
}

/** Whether several clocks jumped together. */
export const isScramble = (convergence: ConvergenceView | undefined): boolean =>
  convergence?.cause === 'jump' && convergence.nodes.length > 1;
