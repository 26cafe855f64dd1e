/**
 * Reads the election settings from the environment. The nodes and the console's checkers must use the same settings.
 */
import type { ElectionConfig } from '../../../shared/algorithms/elections/config.ts';
import { microseconds } from '../../../shared/core/time.ts';
import { electionConfigOf } from '../../../shared/runtime/tuning.ts';
import { isVariant, whichIsSafe } from '../../../shared/runtime/wire/wire.ts';
import { type NetworkValues, networkOf } from './network.ts';
import type { VariableValues } from './variables.ts';

type ElectionValues = Pick<
  VariableValues,
  'ELECTION' | 'ELECTION_BEGINS' | 'ELECTION_RING' | 'MODE' | 'HEARTBEAT_MS' | 'ELECTION_OK_MS' | 'ELECTION_OK_MIN_MS'
> &
  NetworkValues;

/**
 * A starting node listens for a leader for two intervals of HEARTBEAT_MS. A leader's lease lasts four, which is longer
 * than the other nodes need to suspect a silent leader. The wait for the winner's announcement is three times
 * ELECTION_OK_MS. Slow links lengthen the timeouts that are not set.
 */
function configForLinks(values: ElectionValues): ElectionConfig {
  const { ELECTION: algorithm = 'bully', ELECTION_BEGINS: begins = 'by-itself', MODE: mode = 'classic' } = values;
  const { HEARTBEAT_MS: every, ELECTION_OK_MS: answerWithin, ELECTION_RING: ring } = values;
  const election = {
    algorithm,
    begins,
    mode,
    ...(ring && { ring }),
    ...(every && { detector: { every } }),
    ...(answerWithin && { answerWithin }),
  };
  return electionConfigOf(
    { election, ...networkOf(values) },
    {
      ...electionConfigOf({}),
      ...(every && { listen: microseconds(2 * every), lease: microseconds(4 * every) }),
      ...(answerWithin && { coordinatorWithin: microseconds(3 * answerWithin) }),
    },
  );
}

/** ELECTION_OK_MIN_MS raises only the default of ELECTION_OK_MS, so that slow links can still lengthen it. */
export function electionConfig(values: ElectionValues): ElectionConfig {
  const config = configForLinks(values);
  const { ELECTION_OK_MS: given, ELECTION_OK_MIN_MS: least } = values;
  if (given !== undefined || least === undefined || least <= config.answerWithin) return config;
  return configForLinks({ ...values, ELECTION_OK_MS: least });
}

/** The backoff ignores ELECTION_OK_MIN_MS. Otherwise a user who kills three leaders in a row would wait for seconds. */
export function nodeElectionConfig(values: ElectionValues): ElectionConfig {
  const config = electionConfig(values);
  const backoffUnit = configForLinks(values).coordinatorWithin;
  return backoffUnit < config.coordinatorWithin ? { ...config, backoffUnit } : config;
}

/**
 * Returns an error if the election algorithm does not support MODE. For example, ring algorithms have no safe mode (in
 * which a leader needs a majority).
 */
export const validateElection = ({ ELECTION = 'bully', MODE = 'classic' }: ElectionValues): readonly string[] =>
  isVariant(ELECTION, MODE) ? [] : [`MODE=safe cannot be used with ELECTION=${ELECTION}: ${whichIsSafe}`];
