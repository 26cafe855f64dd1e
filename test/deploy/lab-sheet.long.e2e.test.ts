/**
 * The lab sheet's elections with ten and eight containers, of which the highest is killed. Each message cost must equal
 * its formula.
 */
import { expect, it, vi } from 'vitest';
import { runInRealTime } from '../../services/lab/runner/real-time.ts';
import { scenarios } from '../../shared/simulation/scenario/catalog/index.ts';
import { checkRun } from '../../shared/simulation/scenario/scenario.ts';

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

it.each(['bully-10-crashed', 'ring-8-crashed'])('%s holds', { timeout: 240_000 }, async (name) => {
  const scenario = scenarios.find((s) => s.name === name) ?? expect.fail(`no scenario ${name}`);
  const { verdicts, expectations, held } = checkRun(await runInRealTime(scenario, 'docker', scenario.seed));
  expect(expectations.filter(({ met }) => !met)).toEqual([]);
  expect(verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  expect(held).toBe(true);
});
