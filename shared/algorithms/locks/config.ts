/** Configuration of mutual exclusion: the algorithm, the workload, and what nodes do when a peer crashes. */
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, milliseconds, seconds } from '../../core/time.ts';
import type { MutexAlgorithm } from './index.ts';
import { defaultOptions, type LockOptions } from './options.ts';

export type { MutexAlgorithm };

/** How often a node requests the critical section, and how long it stays inside. */
export interface Workload {
  /**
   * Mean time from an exit to the next request, exponentially distributed. `saturated`: request again immediately.
   * `off`: only on command.
   */
  readonly think: Duration | 'saturated' | 'off';
  /** The duration of a critical section is drawn uniformly from this range. */
  readonly shortest: Duration;
  readonly longest: Duration;
}

export interface MutexConfig extends LockOptions {
  readonly algorithm: MutexAlgorithm;
  /**
   * Increases when the cluster switches to another algorithm, so that the new lock's fencing tokens count as higher
   * than all earlier ones.
   */
  readonly generation: number;
  readonly workload: Workload;
  /**
   * What a node does if it needs the permission of a crashed peer. `block` waits until the peer returns. `suspect`
   * skips a suspected peer, so that safety then depends on the failure detector.
   */
  readonly onCrash: 'block' | 'suspect';
  /**
   * The locks assume perfect links, which deliver each message once and in order. `fair-loss` links may lose, duplicate
   * and reorder messages, to show what goes wrong.
   */
  readonly links: 'perfect' | 'fair-loss';
  /**
   * The ledger, which holds the register that critical sections write to. Without a ledger, critical sections write
   * nothing.
   */
  readonly ledger?: NodeId;
}

export const mutexDefaults: MutexConfig = {
  ...defaultOptions,
  algorithm: 'central-lease',
  generation: 0,
  workload: { think: seconds(2), shortest: milliseconds(50), longest: milliseconds(200) },
  onCrash: 'block',
  links: 'perfect',
};
