/** Builds a protocol from the handlers of a clock algorithm. Inputs without a handler change nothing. */
import {
  type Member,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type Reading,
  type Step,
  type Term,
  unchanged,
} from '../../core/protocol.ts';
import type { Duration, RawTime } from '../../core/time.ts';
import { applySilence, type SyncState } from './sync-state.ts';

export interface Leader {
  readonly leader: NodeId;
  readonly term: Term;
}

export interface ClockHandlers<P extends ProtocolTypes> {
  initial(member: Member): P['state'];
  /** Called when the election has chosen a leader, which may be this node. */
  onLeader(state: P['state'], leader: Leader, now: Reading): Step<P>;
  /** Called when this node has stepped down and knows no other leader yet. */
  onDeposed?(state: P['state']): Step<P>;
  /** Called when the failure detector begins to trust or to suspect a peer. */
  onPeer?(state: P['state'], peer: NodeId, isReachable: boolean): Step<P>;
  /** `departed` is the sender's raw clock when the message left. */
  receive(state: P['state'], from: NodeId, message: P['message'], departed: RawTime, now: Reading): Step<P>;
  readonly timers: Readonly<Record<P['timer'], (state: P['state'], now: Reading) => Step<P>>>;
}

export const createClockProtocol = <P extends ProtocolTypes>({
  initial,
  onLeader,
  onDeposed = unchanged,
  onPeer = unchanged,
  receive,
  timers,
}: ClockHandlers<P>): Protocol<P> => ({
  start: (member) => unchanged(initial(member)),
  step(state, input, now) {
    if (input.kind === 'message') return receive(state, input.from, input.message, input.departed, now);
    if (input.kind === 'timer') return timers[input.timer](state, now);
    if (input.kind === 'leader') return onLeader(state, input, now);
    if (input.kind === 'trusted' || input.kind === 'suspected')
      return onPeer(state, input.peer, input.kind === 'trusted');
    return input.kind === 'deposed' ? onDeposed(state) : unchanged(state);
  },
});

/**
 * Handles `timer`, which fires if no correction arrives. The clock becomes free-running (it follows no other clock),
 * and loses its error bound after `voidAfter`.
 */
export function handleSilenceTimer<S extends { readonly sync: SyncState }, T extends string>(
  state: S,
  timer: T,
  voidAfter: Duration,
) {
  const { sync, effects } = applySilence(state.sync, timer, voidAfter);
  return { state: { ...state, sync }, effects };
}
