/**
 * Mutants that remove the protection against two hazards of the textbook elections: a leader that restarts unnoticed,
 * and a leader that has lost its disk. No option disables that protection, so a wrapper changes the node's inputs and
 * effects.
 */
import { type Incarnation, incarnation, type NodeId } from '../../shared/core/protocol.ts';
import { seconds } from '../../shared/core/time.ts';
import type { Scenario } from '../../shared/scenarios/scenario.ts';
import { autoElectionScenario } from './clusters.ts';
import type { Mutant } from './mutant.ts';
import { isHeartbeatInput, type Mutation, mutateEffects, mutateInputs } from './mutations.ts';

/** The leader restarts before any node suspects that it has crashed. */
const leaderRestarts: Scenario = {
  ...autoElectionScenario(5),
  timeline: [
    { at: seconds(5), verb: 'kill', node: 'p5' },
    { at: seconds(5.2), verb: 'restart', node: 'p5' },
  ],
};

/**
 * A restarted node skips the period in which it listens for an existing leader, and the other nodes do not see its new
 * incarnation.
 */
const hideRestarts: Mutation = (protocol) => {
  const known = new Map<NodeId, Incarnation>();
  const withoutListenTimer = mutateEffects((effect) =>
    effect.kind === 'set-timer' && effect.timer === 'election.listen' ? undefined : effect,
  )(protocol);
  const withFirstIncarnation = mutateInputs((input) => {
    if (!isHeartbeatInput(input)) return input;
    const before = known.get(input.from) ?? input.message.incarnation;
    known.set(input.from, before);
    return { ...input, message: { ...input.message, incarnation: before } };
  })(protocol);
  return {
    ...withFirstIncarnation,
    start: (member, now, stored) => (stored === undefined ? protocol : withoutListenTimer).start(member, now, stored),
  };
};

export const hazardMutants: readonly Mutant[] = [
  {
    name: 'detector/misses-a-restart',
    says: 'does not notice that the leader restarted, and the restarted node does not know that it was the leader',
    rule: 'election.agreement',
    baseline: leaderRestarts,
    mutate: hideRestarts,
  },
  {
    name: 'node/numbers-terms-anew',
    says: 'reuses its incarnation after each restart, so a node that lost its disk leads in a term that was already used',
    rule: 'election.one-per-term',
    baseline: {
      ...autoElectionScenario(3),
      timeline: [
        { at: seconds(4), verb: 'kill', node: 'p1' },
        { at: seconds(4), verb: 'kill', node: 'p2' },
        { at: seconds(5), verb: 'wipe', node: 'p3', lasts: seconds(2) },
      ],
    },
    mutate: (protocol) => ({
      ...protocol,
      start: (member, now, stored) => protocol.start({ ...member, incarnation: incarnation(1) }, now, stored),
    }),
  },
];
