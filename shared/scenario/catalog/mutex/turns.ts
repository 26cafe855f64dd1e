/**
 * Mutual exclusion, which the lab sheet promises in its title and has no program for: five processes want to enter at
 * once, take turns, and later one of them enters alone. The same for each of the nine locks.
 */
import { costOf } from '../../../checkers/mutex/cost.ts';
import { MutexJudge } from '../../../checkers/mutex.ts';
import { uniform } from '../../../faults/delay.ts';
import type { MutexAlgorithm } from '../../../locks/config.ts';
import { lockNames, locks } from '../../../locks/index.ts';
import { milliseconds, seconds } from '../../../time.ts';
import type { Expectation, Run, Scenario } from '../../scenario.ts';
import { cluster, counted, entered, entering, everyone, guarded, wanting } from './cluster.ts';
import { turnsSheet } from './sheet.ts';

const turns = (algorithm: MutexAlgorithm, name: string): Scenario => ({
  name,
  title: `Mutual exclusion among five: ${locks[algorithm].idea}.`,
  seed: 1,
  nodes: cluster(),
  clock: 'berkeley',
  election: {},
  mutex: guarded(algorithm),
  delay: uniform(milliseconds(5), milliseconds(25)),
  loss: 0,
  span: seconds(4),
  timeline: [...wanting(2, ...everyone), ...wanting(3.2, 'kmc')],
  expectations: [
    entering(6),
    {
      says: 'each of the five takes its turn, and kmc one more',
      met: (run) => entered(run).slice(0, 5).toSorted().join() === everyone.toSorted().join() && entered(run).slice(5).join() === 'kmc',
    },
    counted(6),
    costing(algorithm),
  ],
  labSheet: turnsSheet,
});

/** As many messages as the closed form says, where there is one that holds for each entry. */
function costing(algorithm: MutexAlgorithm): Expectation {
  const form = costOf({ algorithm, n: everyone.length });
  const exactly = form.each && form.exactly !== undefined;
  return {
    says: exactly ? `each entry costs ${form.exactly.join(' or ')} messages` : 'entries cost no more than the closed form allows',
    met: ({ history, scenario }: Run) => {
      const judge = new MutexJudge(scenario.mutex);
      for (const event of history) judge.observe(event);
      return judge.verdicts().some(({ rule, verdict }) => rule === 'mutex.counts' && verdict === 'holds');
    },
  };
}

/** The first is what the live cluster runs by default. */
export const mutualExclusion = turns('central-lease', 'mutual-exclusion');
export const otherLocks: readonly Scenario[] = lockNames
  .filter((algorithm) => algorithm !== 'central-lease')
  .map((algorithm) => turns(algorithm, `mutual-exclusion-${algorithm}`));
