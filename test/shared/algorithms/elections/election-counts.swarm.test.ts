/**
 * Tries every cluster of up to ten nodes (seven without a budget), every set of up to three crashed nodes, and every
 * initiator. The message cost must match the closed form, and the highest live node must win.
 */

import { describe, expect, it } from 'vitest';
import { microseconds, milliseconds } from '../../../../shared/core/time.ts';
import { constantDelay, type Delay, uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import type { ElectionExperiment, MeasuredElection } from '../../../../shared/simulation/simulator/measure-election.ts';
import { algorithms, ringAlgorithms } from '../../../helpers/sim/election-cluster.ts';
import { measureElection } from '../../../helpers/sim/measure.ts';
import { amount } from '../../../helpers/swarm/swarm.ts';

const lan: Delay = uniformDelay(milliseconds(5), milliseconds(25));
const numbers = (n: number): readonly number[] => Array.from({ length: n }, (_, i) => i + 1);

/** Every subset of `from` with at most `max` elements. */
const subsets = (from: readonly number[], max: number): readonly (readonly number[])[] =>
  max === 0 ? [[]] : [[], ...from.flatMap((id, i) => subsets(from.slice(i + 1), max - 1).map((rest) => [id, ...rest]))];

const measure = (
  experiment: Pick<ElectionExperiment, 'algorithm' | 'nodes' | 'down' | 'initiators'> & Partial<ElectionExperiment>,
): MeasuredElection =>
  measureElection({
    mode: 'classic',
    delay: constantDelay(milliseconds(10)),
    loss: 0,
    span: undefined,
    runs: 1,
    seed: 1,
    ...experiment,
  });

/** The problems found in one election. */
function findProblems(experiment: Parameters<typeof measure>[0]): readonly string[] {
  const { nodes, down, initiators } = experiment;
  const { leader, verdicts } = measure(experiment);
  const highest = Math.max(...numbers(nodes).filter((id) => !down.includes(id)));
  const context = `${experiment.algorithm} of ${nodes}, down ${down.join() || 'none'}, initiators ${initiators.join()}`;
  return [
    ...(leader === highest ? [] : [`${context}: ${leader} leads, not ${highest}`]),
    ...verdicts.filter((v) => v.verdict !== 'holds').map((v) => `${context}: ${v.verdict} ${v.rule}: ${v.detail}`),
  ];
}

const situations = numbers(amount(7, 10)).flatMap((nodes) =>
  subsets(numbers(nodes), 3)
    .filter((down) => down.length < nodes)
    .map((down) => ({ nodes, down, alive: numbers(nodes).filter((id) => !down.includes(id)) })),
);

describe.each(algorithms)('%s, equal delays', (algorithm) => {
  it('matches its closed form for any crashed nodes and any initiator', () => {
    const elections = situations.flatMap(({ alive, ...s }) =>
      alive.map((id) => ({ algorithm, ...s, initiators: [id] })),
    );
    expect(elections.length).toBeGreaterThan(amount(500, 3_000));
    expect(elections.flatMap(findProblems)).toEqual([]);
  });

  it('matches its closed form if all live nodes start at once', () => {
    expect(situations.flatMap(({ alive, ...s }) => findProblems({ algorithm, ...s, initiators: alive }))).toEqual([]);
  });
});

describe('random delays', () => {
  const runs = amount(200, 1_000);

  it('do not change the cost of Bully if the highest node has crashed', () => {
    const { verdicts, delivered } = measure({
      algorithm: 'bully',
      nodes: 10,
      down: [10],
      initiators: [5],
      delay: lan,
      runs,
    });
    expect(verdicts.filter((v) => v.verdict !== 'holds')).toEqual([]);
    expect(delivered).toBe(runs * 28);
  });

  it('can only lower the cost of Bully if the highest node is up: its announcement overtakes some ELECTION messages', () => {
    const { verdicts, delivered } = measure({
      algorithm: 'bully',
      nodes: 10,
      down: [9],
      initiators: [5],
      delay: lan,
      runs,
    });
    expect(verdicts.filter((v) => v.verdict !== 'holds')).toEqual([]);
    expect(delivered / runs).toBeCloseTo(27.1, 0);
    expect(delivered).toBeLessThan(runs * 28);
  });

  it.each(ringAlgorithms)('keep %s within its cost limits', (algorithm) => {
    const { verdicts } = measure({ algorithm, nodes: 8, down: [4], initiators: [2, 6], delay: lan, runs });
    expect(verdicts.filter((v) => v.verdict !== 'holds')).toEqual([]);
  });
});

describe('timeouts that do not suit the links', () => {
  /**
   * The percentage of runs in which the initiator declares itself leader although `above` live nodes are higher. The
   * highest node is down.
   */
  const wrongPercentage = (above: number, answerWithinMs: number, loss: number): number => {
    let announced = 0;
    const runs = amount(1_000, 5_000);
    measureElection(
      {
        algorithm: 'bully',
        mode: 'classic',
        nodes: above + 2,
        down: [above + 2],
        initiators: [1],
        delay: lan,
        loss,
        span: milliseconds(answerWithinMs + 5),
        runs,
        seed: 3,
        config: { answerWithin: milliseconds(answerWithinMs), coordinatorWithin: microseconds(2_000_000) },
      },
      (event) => {
        if (event.kind === 'election.elected' && event.node === 1 && event.leader === 1) announced += 1;
      },
    );
    return (100 * announced) / runs;
  };

  it.each([
    [1, 30, 0, 50, 2],
    [2, 30, 0, 25, 2],
    [4, 30, 0, 6.25, 2],
    [1, 60, 0, 0, 0],
    [4, 60, 0, 0, 0],
    [1, 60, 0.1, 19, 2],
    [2, 60, 0.1, 3.6, 1],
    [4, 60, 0.1, 0.13, 0.15],
  ])(
    '%i above, T_ok %i ms, loss %d: the initiator is wrong in %d %% of elections',
    (above, within, loss, expected, tolerance) => {
      expect(Math.abs(wrongPercentage(above, within, loss) - expected)).toBeLessThanOrEqual(tolerance);
    },
  );
});
