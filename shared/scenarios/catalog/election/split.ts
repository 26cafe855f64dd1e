/**
 * A network partition into a majority and a minority. Classic Bully elects a leader on each side; this is a limit of
 * the algorithm, not a bug. Safe Bully (Bully with majority votes) has at most one leader, on the majority side. After
 * the partition heals, all nodes agree again.
 */

import type { Mode } from '../../../algorithms/elections/config.ts';
import { nodeId } from '../../../core/protocol.ts';
import { later, milliseconds, ppm, seconds } from '../../../core/time.ts';
import { uniformDelay } from '../../../runtime/faults/delay.ts';
import { finalLeaders } from '../../final-leaders.ts';
import type { Run, Scenario } from '../../scenario.ts';

const majority = ['kmc', 'mit', 'tapmi'];
const minority = ['sols', 'master'];

const partitionScenario = (
  mode: Mode,
  name: string,
  title: string,
): Pick<Scenario, Exclude<keyof Scenario, 'expectations'>> => ({
  name,
  title,
  seed: 1,
  nodes: [...majority, ...minority].map((n, i) => ({
    id: nodeId(i + 1),
    name: n,
    role: 'member',
    offset: milliseconds(0),
    drift: ppm(0),
  })),
  election: { mode },
  clock: 'berkeley',
  delay: uniformDelay(milliseconds(2), milliseconds(8)),
  loss: 0,
  span: seconds(30),
  timeline: [
    { at: seconds(3), verb: 'partition', sides: [majority, minority] },
    { at: seconds(9), verb: 'heal' },
  ],
});

/** The events during the partition. */
const partitionEvents = ({ history, from }: Run): Run['history'] =>
  history.filter(({ trueUs }) => trueUs > later(from, seconds(3)) && trueUs < later(from, seconds(9)));

/** The nodes elected during the partition. The partition lasts long enough for both sides to detect it. */
const electedDuringPartition = (run: Run): readonly number[] => [
  ...new Set(
    partitionEvents(run).flatMap((e) => (e.kind === 'election.elected' && e.leader === e.node ? [e.node] : [])),
  ),
];

const hasLostLeadership = (run: Run, leader: number): boolean =>
  partitionEvents(run).some(
    (e) =>
      e.node === leader &&
      (e.kind === 'election.stepped-down' || (e.kind === 'election.elected' && e.leader !== leader)),
  );

const agreesAfterHeal = {
  says: 'all members follow master at the end',
  met: (run: Run) => run.scenario.nodes.every(({ id }) => finalLeaders(run).get(id) === 5),
};

export const splitClassic: Scenario = {
  ...partitionScenario('classic', 'split-classic', 'Bully in a partitioned network: each side has a leader.'),
  expectedVerdicts: { 'election.one-leader': 'expected-violation' },
  expectations: [
    {
      says: 'tapmi is elected on its side, and master remains the leader on the other side',
      met: (run) => electedDuringPartition(run).join() === '3' && !hasLostLeadership(run, 5),
    },
    agreesAfterHeal,
  ],
};

export const splitSafe: Scenario = {
  ...partitionScenario(
    'safe',
    'split-safe',
    'Safe Bully in a partitioned network: only the majority side has a leader.',
  ),
  expectations: [
    { says: 'tapmi is elected on the majority side', met: (run) => electedDuringPartition(run).join() === '3' },
    {
      says: 'master steps down before its lease expires, and is not a leader until the network heals',
      met: (run) =>
        partitionEvents(run).some(
          (e) => e.kind === 'election.stepped-down' && e.node === 5 && e.trueUs < later(run.from, seconds(5)),
        ),
    },
    agreesAfterHeal,
  ],
};
