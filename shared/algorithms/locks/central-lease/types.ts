/** Types of the central lock with leases: state, timers and lease timing. */
import type { FencingToken, NodeId } from '../../../core/protocol.ts';
import { type Duration, type MonoTime, type Ppm, sum } from '../../../core/time.ts';
import type { Move } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly coordinator: NodeId;
  readonly lease: { readonly token: FencingToken; readonly until: MonoTime; readonly lapsed: boolean } | undefined;
  /**
   * The number (`count`) of the last grant that this node used. A renewal of that grant may still be in transit when
   * the node requests the lock again.
   */
  readonly used: number;
  /** Coordinator state: the lease holder, the waiting nodes, and the number of grants so far. */
  readonly holder: NodeId | undefined;
  readonly queue: readonly NodeId[];
  readonly count: number;
}
export type Timer = 'central-lease.open' | 'central-lease.reclaim' | 'central-lease.renew' | 'central-lease.lapse';
export type Next = Move<State, Message, Timer>;

export interface LeaseTiming {
  readonly lease: Duration;
  readonly leaseMargin: Duration;
  readonly leaseRho: Ppm;
}
/** This long after a grant was sent, the lease has certainly expired. */
export const leaseTimeout = ({ lease, leaseMargin }: LeaseTiming): Duration => sum(lease, leaseMargin);
