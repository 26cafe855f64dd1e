/** What the coordinator remembers between rounds in order to fit lines. */
import type { Incarnation } from '../../../../core/protocol.ts';
import type { Duration, RawTime } from '../../../../core/time.ts';
import type { TargetClock } from '../../estimation/remote-target.ts';
import type { Track } from '../../estimation/track.ts';
import type { Holdover } from '../../holdover.ts';
import type { Round } from '../../sync-state.ts';

/**
 * The coordinator's record of a peer. `track` has the recent exchanges, which measure the peer's raw clock. `target` is
 * the target clock that the peer reported in `round`.
 */
export interface TrackedPeer {
  readonly track: Track;
  readonly target: TargetClock;
  /** The incarnation of the peer that sent these reports. */
  readonly incarnation: Incarnation;
  readonly round: number;
  readonly roundTrip: Duration;
  /** The number of exchanges since the last fit. */
  readonly fresh: number;
  /** Whether an exchange contradicted the earlier ones since the peer was last adjusted. */
  readonly jumped: boolean;
  /**
   * Set for a while after a change of leader (holdover): the peer's target clock as the previous coordinator left it,
   * and the round of that correction.
   */
  readonly held: { readonly clock: TargetClock; readonly since: Round } | undefined;
}

/** When this node became coordinator, and its own clock at that time if it was in sync. */
export interface CoordinatorHoldover {
  readonly began: RawTime;
  readonly own: (Holdover & { readonly since: Round }) | undefined;
}
