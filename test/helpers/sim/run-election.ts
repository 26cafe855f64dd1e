import type { Algorithm } from '../../../shared/algorithms/elections/config.ts';
import { milliseconds } from '../../../shared/core/time.ts';
import { constantDelay } from '../../../shared/runtime/faults/delay.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import type { ElectionExperiment } from '../../../shared/simulation/simulator/measure-election.ts';
import { measureElection } from './measure.ts';

/** Simulates one election among the nodes 1 to `nodes`. The keys of `counts` lack the algorithm's name, as in `election`. */
export const runElection = (
  algorithm: Algorithm,
  nodes: number,
  down: readonly number[],
  initiators: readonly number[],
  more: Partial<ElectionExperiment> = {},
) => {
  const history: HistoryEvent[] = [];
  const experiment = {
    algorithm,
    mode: 'classic',
    nodes,
    down,
    initiators,
    delay: constantDelay(milliseconds(10)),
    loss: 0,
    span: undefined,
  } as const;
  const measured = measureElection({ ...experiment, runs: 1, seed: 1, ...more }, (event) => history.push(event));
  const counts = Object.fromEntries(
    Object.entries(measured.messages).map(([kind, c]) => [kind.slice(kind.indexOf('.') + 1), c]),
  );
  return { ...measured, counts, history };
};
