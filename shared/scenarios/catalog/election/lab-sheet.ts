/**
 * The lab sheet's elections. Some processes have crashed, and only process 5 notices: elections start manually. The
 * sheet's Bully program stops early because of a special case, and its ring program stops where the ring goes from the
 * highest id to the lowest. These scenarios run the complete algorithms.
 */

import type { Algorithm } from '../../../algorithms/elections/config.ts';
import { isElectionKind } from '../../../algorithms/elections/index.ts';
import { Copies } from '../../../checkers/copies.ts';
import { totalDelivered } from '../../../checkers/election/counts.ts';
import { manualElectionOf } from '../../../checkers/run-checker.ts';
import { nodeId } from '../../../core/protocol.ts';
import { half, milliseconds, ppm, seconds } from '../../../core/time.ts';
import { clusterStateOf, stateOf } from '../../../runtime/cluster-state.ts';
import { constantDelay } from '../../../runtime/faults/delay.ts';
import { electionConfigOf } from '../../../runtime/tuning.ts';
import { describeFinalLeaders } from '../../final-leaders.ts';
import type { Expectation, Run, Scenario } from '../../scenario.ts';
import { formatBullySheet, formatRingSheet } from './sheet.ts';

/** The five default members, and five more. */
const names = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'p6', 'p7', 'p8', 'p9', 'p10'];

const electionScenario = (
  algorithm: Algorithm,
  name: string,
  title: string,
  size: number,
  crashed: readonly number[],
  leader: number,
  cost: number,
): Scenario => ({
  name,
  title,
  seed: 1,
  nodes: names
    .slice(0, size)
    .map((n, i) => ({ id: nodeId(i + 1), name: n, role: 'member', offset: milliseconds(0), drift: ppm(0) })),
  election: { algorithm, begins: 'manual' },
  clock: 'berkeley',
  delay: constantDelay(milliseconds(10)),
  loss: 0,
  span: seconds(2.5),
  timeline: [
    ...crashed.map((id) => ({ at: milliseconds(100), verb: 'kill', node: names[id - 1] ?? '' }) as const),
    { at: milliseconds(150), verb: 'elect', node: 'master' },
  ],
  expectations: [expectLeader(leader), expectMessageCost(cost)],
  labSheet: algorithm === 'bully' ? formatBullySheet : formatRingSheet,
});

/**
 * A leader counts only if it was accepted after the election started. In the scenario where 9 has crashed, 10 is
 * already the leader before the election.
 */
const expectLeader = (leader: number): Expectation => ({
  says: `every running process follows ${leader}`,
  instead: describeFinalLeaders,
  field: { leader: names[leader - 1] ?? leader },
  met: ({ history, scenario }) => {
    const startedAt = history.find((e) => e.kind === 'election.started')?.trueUs ?? Number.POSITIVE_INFINITY;
    const state = clusterStateOf(history);
    return scenario.nodes
      .filter(({ id }) => stateOf(state, id) !== 'down')
      .every(({ id }) => {
        const last = state.follows.get(id);
        return last?.leader === leader && last.trueUs >= startedAt;
      });
  },
});

const expectMessageCost = (messages: number): Expectation => ({
  says: `${messages} messages are delivered, as the formula predicts`,
  instead: ({ history }) => {
    const copies = new Copies();
    const receipts = history.filter(
      (e) => !copies.observe(e) && e.kind === 'message.received' && isElectionKind(e.message.kind),
    );
    return `${receipts.length} are delivered`;
  },
  field: { messages: { election: messages } },
  met: ({ history, scenario, jitter }: Run) => {
    const config = electionConfigOf(scenario);
    const result = manualElectionOf(history, config, true);
    if (result === undefined) return false;
    const { messages: counted, expected, verdict } = result;
    const sum = Object.values(counted).reduce((n, count) => n + count.delivered, 0);
    // On a busy machine an answer may arrive after its timeout, and a node then starts another election.
    const isExact = sum === messages || jitter > half(config.answerWithin);
    return (
      isExact &&
      totalDelivered(expected).most === messages &&
      (verdict.verdict === 'holds' || verdict.verdict === 'at-risk')
    );
  },
});

export const bully10Crashed = electionScenario(
  'bully',
  'bully-10-crashed',
  'Bully with ten processes: process 10 has crashed, and process 5 notices.',
  10,
  [10],
  9,
  28,
);
export const bully9Crashed = electionScenario(
  'bully',
  'bully-9-crashed',
  'Bully with ten processes: process 9 has crashed, 10 is running, and 5 notices.',
  10,
  [9],
  10,
  28,
);
export const ring8Crashed = electionScenario(
  'ring',
  'ring-8-crashed',
  'Ring with eight processes: process 8 has crashed, and process 5 notices.',
  8,
  [8],
  7,
  14,
);
export const ring678Crashed = electionScenario(
  'ring',
  'ring-678-crashed',
  'Ring with eight processes: processes 6, 7 and 8 have crashed, and process 5 notices.',
  8,
  [6, 7, 8],
  5,
  10,
);
