/**
 * The basic mutual exclusion scenario, for each of the nine locks: five nodes request the critical section at once and
 * take turns, and later one node enters alone. The lab sheet mentions mutual exclusion in its title but has no program
 * for it.
 */

import type { MutexAlgorithm } from '../../../algorithms/locks/config.ts';
import { lockNames, locks } from '../../../algorithms/locks/index.ts';
import { costOf } from '../../../checkers/mutex/cost.ts';
import { RunChecker } from '../../../checkers/run-checker.ts';
import { milliseconds, seconds } from '../../../core/time.ts';
import { uniformDelay } from '../../../runtime/faults/delay.ts';
import type { Expectation, Run, Scenario } from '../../scenario.ts';
import {
  entryOrder,
  expectEntries,
  expectRegister,
  manualMutex,
  memberNames,
  mutexNodes,
  requestsAt,
} from './cluster.ts';
import { formatMutexSheet } from './sheet.ts';

const takingTurns = (algorithm: MutexAlgorithm, name: string): Scenario => ({
  name,
  title: `Mutual exclusion among five nodes: ${locks[algorithm].idea}.`,
  seed: 1,
  nodes: mutexNodes(),
  clock: 'berkeley',
  election: {},
  mutex: manualMutex(algorithm),
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  loss: 0,
  span: seconds(4),
  timeline: [...requestsAt(2, ...memberNames), ...requestsAt(3.2, 'kmc')],
  expectations: [
    expectEntries(6),
    {
      says: 'each of the five nodes enters once, and then kmc enters again',
      met: (run) =>
        entryOrder(run).slice(0, 5).toSorted().join() === memberNames.toSorted().join() &&
        entryOrder(run).slice(5).join() === 'kmc',
    },
    expectRegister(6),
    expectMessageCost(algorithm),
  ],
  labSheet: formatMutexSheet,
});

/**
 * Expects the message cost from the algorithm's formula: exactly, if the formula holds for each entry, or else as an
 * upper limit.
 */
function expectMessageCost(algorithm: MutexAlgorithm): Expectation {
  const formula = costOf({ algorithm, n: memberNames.length });
  const exactly = formula.each && formula.exactly !== undefined;
  return {
    says: exactly
      ? `each entry costs ${formula.exactly.join(' or ')} messages`
      : 'entries cost no more than the formula allows',
    met: ({ history, scenario }: Run) => {
      const checker = new RunChecker({ mutex: scenario.mutex });
      for (const event of history) checker.observe(event);
      return checker.verdicts().some(({ rule, verdict }) => rule === 'mutex.counts' && verdict === 'holds');
    },
  };
}

/** `central-lease` is the default lock of a live cluster. */
export const mutualExclusion = takingTurns('central-lease', 'mutual-exclusion');
export const otherLocks: readonly Scenario[] = lockNames
  .filter((algorithm) => algorithm !== 'central-lease')
  .map((algorithm) => takingTurns(algorithm, `mutual-exclusion-${algorithm}`));
