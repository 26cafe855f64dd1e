/** How elections are held, as the environment says: the same for the nodes, which hold them, and the console, which judges them. */
import type { ElectionConfig } from '../../../shared/elections/config.ts';
import { microseconds } from '../../../shared/time.ts';
import { electionOf } from '../../../shared/tuning.ts';
import { isVariant, whichIsSafe } from '../../../shared/wire.ts';
import { type NetworkValues, networkOf } from './network.ts';
import type { Values } from './variables.ts';

type ElectionValues = Pick<Values, 'ELECTION' | 'ELECTION_BEGINS' | 'ELECTION_RING' | 'MODE' | 'HEARTBEAT_MS' | 'ELECTION_OK_MS'> & NetworkValues;

/**
 * Faster or slower than by default, in the proportions of the lab's own. A node that starts listens for two heartbeats; a
 * lease lasts for four, so that it outlives the silence after which its holder is suspected. Answers are waited for as long as links take,
 * unless it is said how long.
 */
export function electionConfig(values: ElectionValues): ElectionConfig {
  const { ELECTION: algorithm = 'bully', ELECTION_BEGINS: begins = 'by-itself', MODE: mode = 'classic' } = values;
  const { HEARTBEAT_MS, ELECTION_OK_MS } = values;
  const election = electionOf({ election: { algorithm, begins, mode }, ...(ELECTION_OK_MS === undefined && networkOf(values)) });
  const { detector, listen, lease, answerWithin, coordinatorWithin } = election;
  const beats = (HEARTBEAT_MS ?? detector.every) / detector.every;
  const answers = (ELECTION_OK_MS ?? answerWithin) / answerWithin;
  return {
    ...election,
    ...(values.ELECTION_RING && { ring: values.ELECTION_RING }),
    detector: { ...detector, every: microseconds(beats * detector.every) },
    listen: microseconds(beats * listen),
    lease: microseconds(beats * lease),
    answerWithin: microseconds(answers * answerWithin),
    coordinatorWithin: microseconds(answers * coordinatorWithin),
  };
}

/** What cannot be held, if that is asked for: rings have no safe variant. */
export const unheld = ({ ELECTION = 'bully', MODE = 'classic' }: ElectionValues): readonly string[] =>
  isVariant(ELECTION, MODE) ? [] : [`MODE=safe is refused with ELECTION=${ELECTION}: ${whichIsSafe}`];
