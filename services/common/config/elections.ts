/** Reads the election settings from the environment. The nodes and the console's checkers must use the same settings. */
import type { ElectionConfig } from '../../../shared/elections/config.ts';
import { microseconds } from '../../../shared/time.ts';
import { electionConfigOf } from '../../../shared/tuning.ts';
import { isVariant, whichIsSafe } from '../../../shared/wire.ts';
import { type NetworkValues, networkOf } from './network.ts';
import type { VariableValues } from './variables.ts';

type ElectionValues = Pick<VariableValues, 'ELECTION' | 'ELECTION_BEGINS' | 'ELECTION_RING' | 'MODE' | 'HEARTBEAT_MS' | 'ELECTION_OK_MS'> &
  NetworkValues;

/**
 * Scales the default timeouts in proportion to HEARTBEAT_MS and ELECTION_OK_MS. A starting node listens for a leader for two heartbeat intervals. A
 * leader's lease lasts four intervals, which is longer than the other nodes need to suspect a silent leader. Without ELECTION_OK_MS, the timeout for
 * an answer is computed from the link delays.
 */
export function electionConfig(values: ElectionValues): ElectionConfig {
  const { ELECTION: algorithm = 'bully', ELECTION_BEGINS: begins = 'by-itself', MODE: mode = 'classic' } = values;
  const { HEARTBEAT_MS, ELECTION_OK_MS } = values;
  const election = electionConfigOf({ election: { algorithm, begins, mode }, ...(ELECTION_OK_MS === undefined && networkOf(values)) });
  const { detector, listen, lease, answerWithin, coordinatorWithin } = election;
  const heartbeatScale = (HEARTBEAT_MS ?? detector.every) / detector.every;
  const timeoutScale = (ELECTION_OK_MS ?? answerWithin) / answerWithin;
  return {
    ...election,
    ...(values.ELECTION_RING && { ring: values.ELECTION_RING }),
    detector: { ...detector, every: microseconds(heartbeatScale * detector.every) },
    listen: microseconds(heartbeatScale * listen),
    lease: microseconds(heartbeatScale * lease),
    answerWithin: microseconds(timeoutScale * answerWithin),
    coordinatorWithin: microseconds(timeoutScale * coordinatorWithin),
  };
}

/**
 * Returns an error if the election algorithm does not support MODE. For example, ring algorithms have no safe mode (in which a leader needs a
 * majority).
 */
export const validateElection = ({ ELECTION = 'bully', MODE = 'classic' }: ElectionValues): readonly string[] =>
  isVariant(ELECTION, MODE) ? [] : [`MODE=safe cannot be used with ELECTION=${ELECTION}: ${whichIsSafe}`];
