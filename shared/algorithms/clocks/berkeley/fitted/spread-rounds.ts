/** Spread rounds: the probes are spaced evenly over the period, so that no probe waits for another. */

import { type NodeId, peers, type Reading, type Step } from '../../../../core/protocol.ts';
import { including } from '../../../../core/sets.ts';
import type { Duration } from '../../../../core/time.ts';
import { instantOf } from '../safeguards/stopwatch.ts';
import { type Berkeley, type Config, emptyGathering, type Gathering, type State } from '../types.ts';
import type { TrackedPeer } from './types.ts';

/**
 * Starts a round whose first probe is slightly delayed, so that the adjustments of the previous round can arrive first.
 */
export function startSpreadRound(config: Config, state: State, now: Reading): Step<Berkeley> {
  const round = state.round + 1;
  return {
    state: { ...state, round, gathering: emptyGathering(now) },
    effects: [
      { kind: 'emit', event: { kind: 'berkeley.round-started', round, polled: peers(state.member).length } },
      { kind: 'set-timer', timer: 'berkeley.probe', after: probeSpacing(config, state) },
      { kind: 'set-timer', timer: 'berkeley.round', after: config.period },
    ],
  };
}

/** Sends the round's next probe. The peers are polled in round-robin order. */
export function sendNextProbe(config: Config, state: State, now: Reading): Step<Berkeley> {
  const { gathering, round } = state;
  const { term } = state.sync;
  const polled = peers(state.member);
  const to = gathering && polled[gathering.spread % polled.length];
  if (gathering === undefined || term === undefined || to === undefined) return { state, effects: [] };
  const spread = gathering.spread + 1;
  const message = { kind: 'berkeley.poll', term, round, probe: Math.floor(gathering.spread / polled.length) } as const;
  const poll = { kind: 'send', to, message } as const;
  const isLast = spread >= config.probes * polled.length;
  return {
    state: { ...state, gathering: { ...gathering, spread, lastSent: instantOf(now) } },
    effects: isLast
      ? [poll]
      : [poll, { kind: 'set-timer', timer: 'berkeley.probe', after: probeSpacing(config, state) }],
  };
}

const probeSpacing = ({ period, probes }: Config, { member }: State): Duration =>
  Math.floor(period / (probes * peers(member).length + 1)) as Duration;

/** Notes the jumps in a report of `from`, which has changed that peer's record from `before` to `after`. */
export function noteJump(
  gathering: Gathering,
  from: NodeId,
  before: TrackedPeer | undefined,
  after: TrackedPeer,
): Gathering {
  const jumpedPeers = after.track.contradicted ? including(gathering.jumpedPeers, from) : gathering.jumpedPeers;
  const isNewJump = after.jumped && before?.jumped !== true;
  const { heardSinceJump = isNewJump ? new Set<NodeId>() : undefined } = gathering;
  // An exchange that contradicts itself empties the track, and so gives no reading.
  const isRead = after.track.exchanges.length > 0 || !isNewJump;
  return {
    ...gathering,
    jumpedPeers,
    heardSinceJump: heardSinceJump && isRead ? including(heardSinceJump, from) : heardSinceJump,
  };
}
