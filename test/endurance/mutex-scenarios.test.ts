/** Mutual exclusion scenarios on real processes, with the same checkers as in the simulator. */
import { expect, it, vi } from 'vitest';
import { runInRealTime } from '../../services/lab/runner/real-time.ts';
import { scenarios } from '../../shared/scenario/catalog/index.ts';
import { checkRun } from '../../shared/scenario/scenario.ts';

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

it.each(['mutual-exclusion', 'mutual-exclusion-lamport', 'holder-paused', 'holder-killed-token-ring'])(
  '%s holds',
  { timeout: 90_000 },
  async (name) => {
    const scenario = scenarios.find((s) => s.name === name) ?? expect.fail(`no scenario ${name}`);
    const result = checkRun(await runInRealTime(scenario, 'processes', scenario.seed));
    expect(result.expectations.filter((e) => !e.met)).toEqual([]);
    expect(result.verdicts.filter((v) => v.verdict === 'bug')).toEqual([]);
    expect(result.held).toBe(true);
  },
);
