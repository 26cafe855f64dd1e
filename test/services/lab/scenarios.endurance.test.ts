/** The same scenarios run in the simulator and as real processes, with the same checkers and expectations. */
import { describe, expect, it, vi } from 'vitest';
import { runInRealTime } from '../../../services/lab/runner/real-time.ts';
import { scenarios } from '../../../shared/simulation/scenario/catalog/index.ts';
import { checkRun, type Run, type Scenario } from '../../../shared/simulation/scenario/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';

const runtimes: Readonly<Record<string, (scenario: Scenario) => Promise<Run>>> = {
  simulator: async (scenario) => runScenario(scenario),
  processes: (scenario) => runInRealTime(scenario, 'processes', scenario.seed),
};

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

const named = (...names: readonly string[]) =>
  scenarios.filter(({ name }) => names.includes(name)).map((s) => [s.name, s] as const);

describe.each(Object.entries(runtimes))('in the runtime %s', (runtime, run) => {
  it.each(named('cristian-devices', 'berkeley-four', 'member-returns'))('%s holds', async (_name, scenario) => {
    const result = checkRun(await run(scenario));
    expect(result.expectations.filter((e) => !e.met)).toEqual([]);
    // On a busy machine, an invariant that held may be at risk at the end.
    const passing = runtime === 'simulator' ? ['holds'] : ['holds', 'at-risk'];
    expect(result.verdicts.filter((v) => !passing.includes(v.verdict))).toEqual([]);
    // A verdict without readings would prove nothing.
    expect(Number(/^\d+/.exec(result.verdicts[0]?.detail ?? '')?.[0])).toBeGreaterThan(10);
  });

  // One scenario for each setting that a real cluster must receive: links, clock algorithms, quorums, clock and link
  // faults, transactions.
  it.each(named('lab-sheet-average', 'asymmetry', 'maekawa-deadlock', 'split-safe', 'commit-wait'))(
    '%s meets its expectations',
    async (_name, scenario) => {
      const { held, ...found } = checkRun(await run(scenario));
      expect({ held, found: held ? undefined : found }).toEqual({ held: true, found: undefined });
    },
  );
});
