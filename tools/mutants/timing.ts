/**
 * Mutants that make a lease end too early or a failure detector wait too long. Their effects look like those of a slow
 * network, so they test that a checker does not explain a bug by its own effect.
 */
import { detectorDefaults, detectorTimeout } from '../../shared/algorithms/failure-detector/heartbeat.ts';
import { type Duration, later, seconds } from '../../shared/core/time.ts';
import { autoElectionScenario, contentionScenario } from './clusters.ts';
import type { Mutant } from './mutant.ts';
import { isTimer, mutateInputs, mutateMessages, mutateState, updateMemberState } from './mutations.ts';

/** Each critical section lasts for three leases. */
const longSections = contentionScenario({
  algorithm: 'central-lease',
  workload: { think: 'saturated', shortest: seconds(3), longest: seconds(3) },
});

const extraTimeout = (9 * detectorTimeout(detectorDefaults)) as Duration;

export const timingMutants: readonly Mutant[] = [
  {
    name: 'central-lease/never-renews',
    says: 'stays in the critical section without renewing its lease',
    rule: 'mutex.exclusion',
    baseline: longSections,
    mutate: mutateInputs((input) => (isTimer(input, 'central-lease.renew') ? undefined : input)),
  },
  {
    name: 'central-lease/ignores-renewals',
    says: 'as the coordinator, takes back a lease although its holder has asked to renew it',
    rule: 'mutex.exclusion',
    baseline: longSections,
    // No grant has the count zero, so the coordinator ignores the renewal.
    mutate: mutateMessages(({ kind }) => (kind === 'central-lease.renew' ? { count: 0 } : {})),
  },
  {
    name: 'detector/waits-too-long',
    says: 'waits ten times as long as its timeout before it suspects a silent node',
    rule: 'detector.suspicions',
    baseline: {
      ...autoElectionScenario(5),
      timeline: [{ at: seconds(5), verb: 'kill', node: 'p5' }],
      span: seconds(25),
    },
    mutate: mutateState((state) =>
      updateMemberState(state, ({ detector }) => ({
        detector: {
          ...detector,
          peers: detector.peers.map((peer) => ({ ...peer, lastSeen: later(peer.lastHeartbeat, extraTimeout) })),
        },
      })),
    ),
  },
];
