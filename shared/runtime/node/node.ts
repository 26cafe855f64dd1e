/**
 * A whole node as one protocol, in one of three roles. A member takes part in elections, clock synchronisation and
 * mutual exclusion. A device is a client of the leader's clock. The ledger stores the register that critical sections
 * write to. Each role is composed in its own file in `shared/runtime/node/`.
 */

import { isClockKind } from '../../algorithms/clocks/index.ts';
import { initialSyncState, type SyncState } from '../../algorithms/clocks/sync-state.ts';
import { isForwardedKind } from '../../algorithms/elections/index.ts';
import { fullNameOf } from '../../core/message-names.ts';
import type { Protocol } from '../../core/protocol.ts';
import type { RoleProtocol } from './composition.ts';
import { device } from './device.ts';
import { member } from './member.ts';
import { register } from './register.ts';
import { isHousekeeping } from './routing.ts';
import type { Node, NodeConfig, ProgramParts, State } from './types.ts';

export {
  detectorDefaults,
  detectorTimeout,
  maxStartupWait,
} from '../../algorithms/failure-detector/heartbeat.ts';
export type { Choice, ClockAlgorithmName } from './setup.ts';
export { settingsOf } from './setup.ts';
export { abandonedMembers, awaitsLedger, isAbsent, isWaitingForMembers } from './startup-waits.ts';
export { noLeaderToSwitch } from './switch-arguments.ts';
export type { MemberState, Node, NodeConfig, Role, State } from './types.ts';

export function node(config: NodeConfig, program: ProgramParts = {}): Protocol<Node> {
  switch (config.role) {
    case 'member':
      return inRole('member', member(config, program));
    case 'device':
      return inRole('device', device(config));
    case 'ledger':
      return inRole('ledger', register(config.ledger ?? { fencing: true }));
  }
}

/**
 * Widens a role's protocol to the type of any node. A node never changes its role, so a state of another role is a bug.
 */
function inRole<S extends State>(role: S['role'], { start, step }: RoleProtocol<S>): Protocol<Node> {
  return {
    start,
    step(state, input, now) {
      if (state.role !== role) throw new Error(`a ${role} was given the state of a ${state.role}`);
      return step(state as S, input, now);
    },
  };
}

/** The node's synchronisation state. A ledger does not synchronise, and always has the initial state. */
export const syncStateOf = (state: State): SyncState =>
  state.role === 'ledger' ? initialSyncState : state.clock.state.sync;

/**
 * Whether messages of this kind are forwarded from node to node, as on a ring. Such a message returns to its sender if
 * it cannot be delivered.
 */
export const isForwarded = ({ kind }: Node['message']): boolean => isForwardedKind(kind);

export const isClockMessage = ({ kind }: Node['message']): boolean => isClockKind(kind);

/** The full name of a message, for matching link rules. A resent message has the name of the original. */
export const carriedKind = (message: Node['message']): string =>
  fullNameOf(message.kind === 'session.resent' ? message.message : message);

/** Removes the field that the link layer adds to a message. */
function stripLinkField(message: Node['message']): Node['message'] {
  if (!('link' in message)) return message;
  const { link: _, ...bare } = message;
  return bare as Node['message'];
}

/**
 * The form in which a history records a message. Returns `null` for background messages such as heartbeats, which are
 * too frequent to record or count.
 */
export const toRecordedMessage = (message: Node['message']): Node['message'] | null =>
  isHousekeeping(message.kind) ? null : stripLinkField(message);
