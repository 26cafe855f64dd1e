/**
 * Handles a change of leader, which the paper does not cover: the state that a node retains and the state that it
 * resets.
 */

import type { Reading, Step } from '../../../../core/protocol.ts';
import { encodeReason } from '../../../../core/reasons.ts';
import { elapsed, magnitude } from '../../../../core/time.ts';
import type { Leader } from '../../handlers.ts';
import {
  asReference,
  isNewer,
  type SyncState,
  settleDelay,
  statusChange,
  withLeader,
  withoutLeader,
} from '../../sync-state.ts';
import type { ConfigWithMethod } from '../method.ts';
import { type Berkeley, type Config, initialState, type State } from '../types.ts';

export function handleLeader(
  config: ConfigWithMethod,
  state: State,
  { leader, term }: Leader,
  now: Reading,
): Step<Berkeley> {
  const underLeader = withLeader(state.sync, leader, term, state.member.self);
  const sync =
    underLeader.leading && underLeader.updates > 0 ? becomeCoordinator(config, state, underLeader, now) : underLeader;
  // A leader that reconnects in the same term continues its round, so this node's record of its last report stays
  // valid.
  const isNewTerm = isNewer(state.sync, term);
  const reported = isNewTerm ? undefined : state.reported;
  // If this node is that leader, its next round number must be higher than any that its peers have seen.
  const round = isNewTerm ? 0 : state.round;
  const { holdover, effects } = config.method.beginTerm(underLeader, now);
  return {
    state: { ...initialState(state.member), sync, round, holdover, reported, reachable: state.reachable },
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      { kind: 'clear-timer', timer: 'berkeley.probe' },
      ...effects,
      underLeader.leading
        ? { kind: 'set-timer', timer: 'berkeley.round', after: settleDelay(underLeader, config.settle) }
        : { kind: 'clear-timer', timer: 'berkeley.round' },
      ...statusChange(state.sync, sync),
    ],
  };
}

/** A clock that was not corrected for this many periods may no longer agree with its group. */
const periodsUntilStale = 3;

/**
 * A new leader whose clock was corrected recently serves that clock at once: it lets other nodes follow it. Any other
 * new leader first adopts the group's time in its first round. Until it serves, no error bound depends on its clock, so
 * it can correct the clock quickly. Within one term a leader never stops serving, because peers may still have error
 * bounds that depend on its clock.
 */
function becomeCoordinator({ period, policy }: Config, before: State, underLeader: SyncState, now: Reading): SyncState {
  const { corrected, term } = underLeader;
  if (term === undefined || !isNewer(before.sync, term)) return asReference(underLeader);
  // This clock may have jumped since its last correction. Only the first round can show that.
  const unchecked = { ...underLeader, slewLimit: policy.follower };
  // A jump of the raw clock in either direction makes the last correction as useless as its age does.
  if (corrected !== undefined && magnitude(elapsed(corrected.asOf, now.raw)) <= periodsUntilStale * period)
    return asReference(unchecked);
  return {
    ...unchecked,
    status: 'free-running',
    why: encodeReason({ kind: 'took-over' }),
  };
}

export function handleDeposed(state: State): Step<Berkeley> {
  const sync = withoutLeader(state.sync);
  return {
    state: { ...state, sync, gathering: undefined },
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.round' },
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      { kind: 'clear-timer', timer: 'berkeley.probe' },
      ...statusChange(state.sync, sync),
    ],
  };
}
