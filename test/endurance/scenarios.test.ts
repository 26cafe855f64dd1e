/**
 * One suite, two worlds: the same scenarios in the simulator and as real processes over real sockets, judged by the same
 * checkers and held to the same expectations.
 */
import { describe, expect, it, vi } from 'vitest';
import { runInRealTime } from '../../services/lab/runner/real-time.ts';
import { scenarios } from '../../shared/scenario/catalog/index.ts';
import { checkRun, type Run, type Scenario } from '../../shared/scenario/scenario.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';

const worlds: Readonly<Record<string, (scenario: Scenario) => Promise<Run>>> = {
  simulator: async (scenario) => runScenario(scenario),
  processes: (scenario) => runInRealTime(scenario, 'processes', scenario.seed),
};

// The test runner sets a MODE of its own, which is none of ours.
vi.stubEnv('MODE', undefined);

const named = (...names: readonly string[]) => scenarios.filter(({ name }) => names.includes(name)).map((s) => [s.name, s] as const);

describe.each(Object.entries(worlds))('in the world %s', (_, run) => {
  it.each(named('cristian-devices', 'berkeley-four', 'member-returns'))('%s holds', { timeout: 90_000 }, async (_name, scenario) => {
    const judgement = checkRun(await run(scenario));
    expect(judgement.expectations.filter((e) => !e.met)).toEqual([]);
    expect(judgement.verdicts.filter((v) => v.verdict !== 'holds')).toEqual([]);
    // A claim that was never made cannot have been false.
    expect(Number(/^\d+/.exec(judgement.verdicts[0]?.detail ?? '')?.[0])).toBeGreaterThan(10);
  });

  // One for each thing that a real cluster has to be told: links, clock rules, quorums, faults of clocks and links, transactions.
  it.each(named('lab-sheet-average', 'asymmetry', 'maekawa-deadlock', 'split-safe', 'commit-wait'))(
    '%s teaches its lesson',
    { timeout: 90_000 },
    async (_name, scenario) => {
      const { held, ...found } = checkRun(await run(scenario));
      expect({ held, found: held ? undefined : found }).toEqual({ held: true, found: undefined });
    },
  );
});
