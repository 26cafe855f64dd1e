/** The words of the central lock with leases: what a process remembers, its timers, and how long a lease is. */
import type { FencingToken, NodeId } from '../../protocol.ts';
import { type Duration, type MonoTime, type Ppm, sum } from '../../time.ts';
import type { Move } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly coordinator: NodeId;
  readonly lease: { readonly token: FencingToken; readonly until: MonoTime; readonly lapsed: boolean } | undefined;
  /** The last grant that this process has used: its renewal may still be on its way when the process wants to enter again. */
  readonly used: number;
  /** Of the coordinator: who is inside, who waits, and how often it has granted. */
  readonly holder: NodeId | undefined;
  readonly queue: readonly NodeId[];
  readonly count: number;
}
export type Timer = 'central-lease.open' | 'central-lease.reclaim' | 'central-lease.renew' | 'central-lease.lapse';
export type Next = Move<State, Message, Timer>;

export interface Lengths {
  readonly lease: Duration;
  readonly leaseMargin: Duration;
  readonly leaseRho: Ppm;
}
/** So long after a grant can its holder not be inside by it any more. */
export const longest = ({ lease, leaseMargin }: Lengths): Duration => sum(lease, leaseMargin);
