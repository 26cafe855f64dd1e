/**
 * Commit wait, a use of error bounds: a transaction waits until its timestamp is certainly in the past. Timestamps then
 * give the order of transactions across nodes.
 */

import { milliseconds, seconds } from '../../../core/time.ts';
import { uniformDelay } from '../../../runtime/faults/delay.ts';
import type { HistoryEvent } from '../../../runtime/history.ts';
import type { Run, Scenario } from '../../scenario.ts';
import { memberGroup } from './nodes.ts';

const transactionNodes = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'kmc', 'mit', 'tapmi'];

type Committed = Extract<HistoryEvent, { kind: 'transaction.committed' }>;
type Stamped = Extract<HistoryEvent, { kind: 'transaction.stamped' }>;
const commitsOf = ({ history }: Run): readonly Committed[] =>
  history.filter((e): e is Committed => e.kind === 'transaction.committed');
const stampsOf = ({ history }: Run): readonly Stamped[] =>
  history.filter((e): e is Stamped => e.kind === 'transaction.stamped');

export const commitWait: Scenario = {
  seed: 1,
  clock: 'berkeley',
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  loss: 0,
  name: 'commit-wait',
  title:
    'Transactions wait until their timestamp is guaranteed to be in the past, so timestamps give their order across all nodes.',
  nodes: memberGroup([40, 20], [350, 80], [-420, -60], [120, 100], [-200, -100]),
  span: seconds(5),
  // The transactions do not overlap, because each waits for less than 100 ms.
  timeline: transactionNodes.map((node, i) => ({ at: milliseconds(3_000 + 100 * i), verb: 'commit', node })),
  expectations: [
    { says: 'every transaction commits', met: (run) => commitsOf(run).length === transactionNodes.length },
    {
      says: 'a transaction that starts after another has committed has a later timestamp',
      met: (run) =>
        commitsOf(run).every((c) => stampsOf(run).every((s) => s.trueUs <= c.trueUs || s.timestamp > c.timestamp)),
    },
    {
      says: 'a transaction waits for twice the error bound',
      met: (run) =>
        stampsOf(run).every(
          (s, i) => Math.abs((commitsOf(run)[i]?.waited ?? 0) - 2 * s.bound) <= 0.1 * 2 * s.bound + 100 + run.jitter,
        ),
    },
  ],
};
