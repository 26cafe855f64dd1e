/**
 * Reads the election settings from the environment. The nodes and the console's checkers must use the same settings.
 */

import type { ElectionConfig } from '../../../shared/algorithms/elections/config.ts';
import { microseconds } from '../../../shared/core/time.ts';
import { electionConfigOf } from '../../../shared/runtime/tuning.ts';
import { isVariant, whichIsSafe } from '../../../shared/runtime/wire/wire.ts';
import { clockTuning } from './clocks.ts';
import { networkOf } from './network.ts';
import type { VariableValues } from './variables.ts';

/**
 * A starting node listens for a leader for two intervals of HEARTBEAT_MS. A leader's lease lasts four, which is longer
 * than the other nodes need to suspect a silent leader. The wait for the winner's announcement is three times
 * ELECTION_OK_MS. Slow links lengthen the timeouts that are not set.
 */
export function electionConfig(values: VariableValues): ElectionConfig {
  const { ELECTION: algorithm = 'bully', ELECTION_BEGINS: begins = 'auto', MODE: mode = 'classic' } = values;
  const { HEARTBEAT_MS: every, ELECTION_OK_MS: answerWithin, ELECTION_RING: ring } = values;
  const { ELECTION_OK_MIN_MS: minAnswerWithin, WAIT_FOR_MEMBERS: waitsForMembers } = values;
  const election = {
    algorithm,
    begins,
    mode,
    ...(ring && { ring }),
    ...(every && { detector: { every } }),
    ...(answerWithin && { answerWithin }),
    ...(minAnswerWithin && { minAnswerWithin }),
    ...(waitsForMembers && { waitsForMembers }),
  };
  return electionConfigOf(
    { election, tuning: clockTuning(values), ...networkOf(values) },
    {
      ...electionConfigOf({}),
      ...(every && { listen: microseconds(2 * every), lease: microseconds(4 * every) }),
      ...(answerWithin && { coordinatorWithin: microseconds(3 * answerWithin) }),
    },
  );
}

/**
 * Returns an error if the election algorithm does not support MODE. For example, ring algorithms have no safe mode (in
 * which a leader needs a majority).
 */
export const validateElection = ({ ELECTION = 'bully', MODE = 'classic' }: VariableValues): readonly string[] =>
  isVariant(ELECTION, MODE) ? [] : [`MODE=safe cannot be used with ELECTION=${ELECTION}: ${whichIsSafe}`];
