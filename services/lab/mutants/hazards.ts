/**
 * Elections without what keeps them from two hazards of the plain algorithm, which no option leaves out: a leader that starts again unnoticed,
 * and one that has lost its disk.
 */
import { type Incarnation, incarnation, type NodeId } from '../../../shared/protocol.ts';
import type { Scenario } from '../../../shared/scenario/scenario.ts';
import { seconds } from '../../../shared/time.ts';
import { electing } from './clusters.ts';
import type { Mutant } from './mutant.ts';
import { doing, isBeat, type Mutation, taking } from './mutations.ts';

/** It is back before anybody has missed it. */
const leaderRestarts: Scenario = {
  ...electing(5),
  timeline: [
    { at: seconds(5), verb: 'kill', node: 'p5' },
    { at: seconds(5.2), verb: 'restart', node: 'p5' },
  ],
};

/** A process that starts again listens for no leader, and others do not see that it has started anew. */
const unnoticed: Mutation = (protocol) => {
  const known = new Map<NodeId, Incarnation>();
  const deaf = doing((effect) => (effect.kind === 'set-timer' && effect.timer === 'election.listen' ? undefined : effect))(protocol);
  const blind = taking((input) => {
    if (!isBeat(input)) return input;
    const before = known.get(input.from) ?? input.message.incarnation;
    known.set(input.from, before);
    return { ...input, message: { ...input.message, incarnation: before } };
  })(protocol);
  return { ...blind, start: (member, now, stored) => (stored === undefined ? protocol : deaf).start(member, now, stored) };
};

export const hazardMutants: readonly Mutant[] = [
  {
    name: 'detector/misses-a-restart',
    says: 'takes a leader that has started anew for the one before, and that one does not know that it led',
    rule: 'election.agreement',
    sound: leaderRestarts,
    mutate: unnoticed,
  },
  {
    name: 'node/numbers-terms-anew',
    says: 'bears the same incarnation after each start, so that one without its disk leads in a term that there was',
    rule: 'election.one-per-term',
    sound: {
      ...electing(3),
      timeline: [
        { at: seconds(4), verb: 'kill', node: 'p1' },
        { at: seconds(4), verb: 'kill', node: 'p2' },
        { at: seconds(5), verb: 'wipe', node: 'p3', lasts: seconds(2) },
      ],
    },
    mutate: (protocol) => ({ ...protocol, start: (member, now, stored) => protocol.start({ ...member, incarnation: incarnation(1) }, now, stored) }),
  },
];
