/** The message cost of the Bully algorithm, and its timeouts. */
import {
  countHigher,
  type ElectionConditions,
  type ExpectedCounts,
  exactly,
  type Limits,
  type Participants,
  total,
} from '../cost.ts';
import type { ElectionOptions } from '../options.ts';
import type { BullyTimeouts } from './messages.ts';

/**
 * Every live node from the lowest initiator upwards sends ELECTION once to all higher nodes, and each live receiver
 * answers. With unequal delays, a live highest node may announce itself before every ELECTION has arrived; the formulas
 * are then upper bounds. `silent` is the id of a live leader that stays leader: it only repeats its announcement and
 * sends no ELECTION.
 */
export function cost(
  { ids, equalDelays, together = true }: ElectionConditions,
  { alive, first }: Participants,
  silent?: number,
): ExpectedCounts {
  const senders = alive.filter((id) => id >= first && id !== silent);
  const requests = total(senders.map((id) => countHigher(ids, id)));
  const answers = total(senders.map((id) => countHigher(alive, id)));
  const isHighestUp = Math.max(...ids) === Math.max(...alive);
  const limitsOf = (n: number): Limits =>
    together && (equalDelays || !isHighestUp) ? exactly(n) : { least: 0, most: n };
  return {
    'bully.election': { attempted: limitsOf(requests), delivered: limitsOf(answers) },
    'bully.ok': { attempted: limitsOf(answers), delivered: limitsOf(answers) },
    // A live leader that stays leader sends COORDINATOR only to the nodes that sent ELECTION.
    'bully.coordinator':
      silent === undefined
        ? { attempted: exactly(ids.length - 1), delivered: exactly(alive.length - 1) }
        : { attempted: limitsOf(senders.length), delivered: limitsOf(senders.length) },
  };
}

export const timeoutsOf = ({ answerWithin, coordinatorWithin, begins }: ElectionOptions): BullyTimeouts => ({
  answerWithin,
  coordinatorWithin,
  hasDetector: begins === 'auto',
});
