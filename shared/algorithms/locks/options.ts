/** The options of the individual locks. */
import { type Duration, milliseconds, type Ppm, ppm, seconds } from '../../core/time.ts';
import type { Lock } from './lock.ts';
import type { QuorumChoice } from './maekawa/quorums.ts';
import type { TreeShape } from './raymond/trees.ts';

export interface LockOptions {
  /**
   * The duration of a lease in `central-lease`. The coordinator waits `leaseMargin` longer before it revokes the lease.
   */
  readonly lease: Duration;
  readonly leaseMargin: Duration;
  /**
   * The clock drift that leases tolerate. It is larger than the drift assumed for clock error bounds, because a wrong
   * lease does more harm.
   */
  readonly leaseRho: Ppm;
  /** How long a new coordinator or arbiter waits to learn which node is in the critical section. */
  readonly grace: Duration;
  /** The retry interval for messages that the lock must repeat itself: ledger writes and searches for the token. */
  readonly resend: Duration;
  /** How long an idle node holds the ring's token. Without a pause, an unused token would flood the links. */
  readonly idlePause: Duration;
  /** How Maekawa's quorums are constructed. */
  readonly quorums: QuorumChoice;
  /**
   * Whether Maekawa's arbiters send INQUIRE when a request with higher priority arrives after a grant. Without it, the
   * lock can deadlock.
   */
  readonly yields: boolean;
  /** The shape of Raymond's tree. */
  readonly tree: TreeShape;
  /** A hook that can replace a lock's algorithm, for example with a mutant. */
  readonly plant?: LockMutator;
}
export type LockMutator = <S, M, T extends string>(name: string, algorithm: Lock<S, M, T>) => Lock<S, M, T>;
export const noMutation: LockMutator = (_, algorithm) => algorithm;

export const defaultOptions: LockOptions = {
  lease: seconds(1),
  leaseMargin: milliseconds(100),
  leaseRho: ppm(500),
  grace: seconds(1),
  resend: milliseconds(250),
  idlePause: milliseconds(20),
  quorums: 'grid',
  yields: true,
  tree: 'binary',
};
