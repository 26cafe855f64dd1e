/**
 * The inputs of a `Host`, the object that runs one node: the node to run, and the objects that are shared with other
 * nodes or survive a restart.
 */

import type { Member, PersistentState, Protocol } from '../../core/protocol.ts';
import type { Links } from '../faults/links.ts';
import type { Node } from '../node/node.ts';
import type { MessageCounter } from './counts.ts';
import type { ClockSetup } from './node-clocks.ts';

export interface HostSetup extends ClockSetup {
  readonly member: Member;
  readonly name: string;
  readonly role: string;
  readonly protocol: Protocol<Node>;
  readonly links: Links;
  readonly counts: MessageCounter;
  /** The counter for event sequence numbers: one per real node, or one for a whole simulated cluster. */
  readonly numbers: { next: number };
  /** The state that an earlier incarnation persisted. */
  readonly stored: PersistentState | undefined;
  /** Whether to maintain vector clocks for the history. If false, every message and event has an empty vector clock. */
  readonly vectors: boolean;
}
