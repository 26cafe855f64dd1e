/**
 * Commit wait: timestamps reflect the order of transactions across nodes, at the cost of waiting twice the error bound.
 */
import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { node } from '../../../../shared/runtime/node/node.ts';
import { nodeConfig } from '../../../../shared/runtime/tuning.ts';
import { convergence } from '../../../../shared/scenarios/catalog/clock/averaging.ts';
import { baseLinkRulesOf } from '../../../../shared/scenarios/scenario.ts';
import { type CommitWaitFigures, measureCommitWait } from '../../../../shared/simulation/simulator/commit-wait.ts';
import { Simulator } from '../../../../shared/simulation/simulator/simulator.ts';
import { runToEnd } from '../../../../shared/simulation/simulator/slices.ts';

/** Synchronises five nodes, applies `disturb`, and runs 2,000 transactions on the nodes in turn. */
function runTransactions(wait: boolean, disturb?: (sim: Simulator) => void): CommitWaitFigures {
  const sim = new Simulator({
    seed: 1,
    processes: convergence.nodes.map((n) => ({ ...n, protocol: node(nodeConfig(n.role, 'berkeley')) })),
    rules: baseLinkRulesOf(convergence),
    observe: () => undefined,
  });
  sim.run(seconds(10));
  disturb?.(sim);
  return runToEnd(measureCommitWait(sim, [1, 2, 3, 4].map(nodeId), 2_000, wait));
}

describe('commit wait', () => {
  it('keeps 2,000 transactions in order, and waits for twice the bound', () => {
    const { inversions, waitedUs, twiceBoundUs } = runTransactions(true);
    expect(inversions).toBe(0);
    expect(waitedUs / twiceBoundUs).toBeGreaterThan(0.9);
    expect(waitedUs / twiceBoundUs).toBeLessThan(1.1);
  });

  it('is necessary: without it, a clock error of 50 ms reorders transactions', () => {
    const stepClock = (sim: Simulator): void =>
      sim.process(nodeId(1)).applyClockFault({ fault: 'step', by: milliseconds(50) });
    expect(runTransactions(false, stepClock).inversions).toBeGreaterThan(0);
  });
});
