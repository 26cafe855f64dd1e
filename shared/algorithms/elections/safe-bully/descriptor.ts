/**
 * The descriptor of safe Bully, whose winner needs the votes of a majority: publication, assumptions and message cost.
 */

import { type Duration, longest, sum } from '../../../core/time.ts';
import { detectorTimeout } from '../../failure-detector/heartbeat.ts';
import { bully as createAlgorithm } from '../bully/bully.ts';
import { cost, timeoutsOf } from '../bully/cost.ts';
import { purposes } from '../bully/purposes.ts';
import { exactly } from '../cost.ts';
import { broadcastTimeouts, synchronousModel, type VariantDescriptor } from '../descriptor.ts';
import { applyMutant } from '../options.ts';
import { safe } from './safe-bully.ts';

export const safeBully = {
  title: 'Bully with votes',
  source: ['ours'],
  purposes: { ...purposes, 'bully.propose': 'request', 'bully.accept': 'reply', 'bully.refuse': 'refusal' },
  commands: ['bully.coordinator'],
  timers: ['bully.answer', 'bully.coordinator', 'bully.votes', 'bully.propose', 'bully.lease'],
  joinKind: 'bully.election',
  // With bounded drift, no vote expires at its voter before the leader's lease expires at the leader.
  safety: ['bounded-drift'],
  liveness: synchronousModel,
  cost(conditions, participants) {
    const { ids, confirmed } = conditions;
    if (confirmed === true) return cost(conditions, participants, Math.max(...participants.alive));
    const votes = exactly(participants.alive.length - 1);
    return {
      ...cost(conditions, participants),
      'bully.propose': { attempted: exactly(ids.length - 1), delivered: votes },
      'bully.accept': { attempted: votes, delivered: votes },
    };
  },
  timeouts: [
    ...broadcastTimeouts,
    {
      // The proposal and the votes travel, then the leader's next heartbeat and its acknowledgements.
      setting: 'lease',
      covers: ({ detector }, format) =>
        `its first renewal, after election.detector.every (${format(detector.every)}) and two round trips,`,
      longerThan: (delay, { detector, leaseMargin }) => detector.every + 4 * delay + leaseMargin,
    },
  ],
  laps: 0,
  // A candidate waits until the votes for another node have expired, and again if its first proposal fails. A node
  // that has lost its disk does not vote for two timeouts of the detector.
  extraWaits: ({ lease, detector }) => ({
    election: longest(sum(lease, lease), (2 * detectorTimeout(detector)) as Duration),
    silence: longest(lease, (2 * detectorTimeout(detector)) as Duration),
  }),
  variant: (options) => applyMutant(options, safe(createAlgorithm(timeoutsOf(options)), options)),
} as const satisfies VariantDescriptor;
