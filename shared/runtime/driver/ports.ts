/**
 * The five methods that a host (the code that executes a node's effects) needs from its runtime: the simulator, a real
 * process or a browser tab.
 *
 * All instants are true time, in whole microseconds. True time is the value of an ideal clock, and no algorithm can
 * read it.
 */

import type { Stamp } from '../../algorithms/logical-clocks/stamp.ts';
import type { NodeId, PersistentState } from '../../core/protocol.ts';
import type { RawTime, TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../history.ts';
import type { Node } from '../node/node.ts';

export interface Ports {
  /** Never decreases. */
  now(): TrueTime;
  /**
   * Runs `wake` at `at` or slightly later, and never before this call has returned. Callbacks for the same instant run
   * in the order in which they were scheduled. A wake-up cannot be cancelled; the host ignores those that are out of
   * date.
   */
  wakeAt(at: TrueTime, wake: () => void): void;
  /**
   * Sends a message whose simulated link delay ends at `at`. It may still be lost after that, and arrives at most once.
   * Messages to one receiver arrive in the order in which they leave the link. `sender` learns whether the receiver
   * accepted the message. It learns of a failure only after this call has returned, because a failure can be an input
   * of the protocol.
   */
  transmit(envelope: Envelope, at: TrueTime, sender: Sender): void;
  /**
   * Persists the state before returning, so that no later effect is visible before the state is stored. Throws if the
   * write fails. With `inBackground` it may return sooner, but a later state is never replaced by this one.
   */
  persist(state: PersistentState, inBackground: boolean): void;
  /** Receives every event, in order. It must not call back into the host. */
  publish(event: HistoryEvent): void;
}

/** A message in transit. */
export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The name that link rules match, and under which the message is counted. */
  readonly kind: string;
  readonly message: Node['message'];
  /** The message as the history records it; `null` if it is not recorded. */
  readonly recorded: Node['message'] | null;
  readonly stamp: Stamp;
  /**
   * The sender's raw clock at the send. If sending takes time in a runtime, that runtime replaces this value with the
   * actual departure time.
   */
  readonly departed: RawTime;
  /** The true time of the send. It is used only to measure and check the run; no algorithm reads it. */
  readonly sent: TrueTime;
  /**
   * True for a duplicate of a message in transit, and for a corrupted copy. The outcome of such a copy is not counted.
   */
  readonly repeated: boolean;
  /** The message must arrive in an unreadable form. It was already counted as dropped when it was sent. */
  readonly corrupted?: true;
}

/** The fields of an envelope that the receiver gets. */
export type Arrival = Pick<Envelope, 'from' | 'message' | 'recorded' | 'stamp' | 'departed' | 'sent'>;

/** The callbacks of the host that sent a message. */
export interface Sender {
  /** Reports whether the receiver accepted the message. */
  reportDelivery(envelope: Envelope, accepted: boolean): void;
  /** Called when the message is due to leave the link. Returns false if it was lost because the connection broke. */
  isStillInTransit(envelope: Envelope): boolean;
  /**
   * Runs `run` at once, or when the node resumes if it is paused. It is used for work such as sending a delayed
   * message.
   */
  runWhenResumed(run: () => void): void;
}
