/** The state and timeouts of the election of the BSD time daemon, `timed`. */

import type { NodeId } from '../../../core/protocol.ts';
import type { Reason } from '../../../core/reasons.ts';
import type { Duration } from '../../../core/time.ts';
import type { View } from '../algorithm.ts';
import type { Message } from './messages.ts';

export interface Timed {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'timed.wait';
}
export interface State {
  /**
   * `waiting`: in the random wait before its candidacy. `yielding`: waits for another node to win. `resolving`: leads,
   * and looks for rival leaders.
   */
  readonly phase: 'idle' | 'waiting' | 'candidate' | 'yielding' | 'resolving';
  /** The number of this node's last candidacy. `reason` is that of its election. */
  readonly number: number;
  readonly reason: Reason;
  /** The candidate that this node has accepted, while it is `yielding`. */
  readonly accepted: NodeId | undefined;
}
export interface TimedTimeouts {
  /** Must be longer than a round trip. */
  readonly answerWithin: Duration;
  /**
   * How long a node that has accepted one candidate refuses all others. Must be longer than `answerWithin` plus a round
   * trip.
   */
  readonly yieldsFor: Duration;
  /** The wait before a candidacy, given a random number from 0 to 1. */
  readonly candidacyDelay: (view: View, random: number) => Duration;
}
