/** Scenarios of the simulator run as real processes, with the same checkers and expectations. */
import { expect, it, vi } from 'vitest';
import { runInRealTime } from '../../../services/lab/runner/real-time.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

async function checkOnProcesses(name: string) {
  const scenario = scenarios.find((s) => s.name === name) ?? expect.fail(`no scenario ${name}`);
  return checkRun(await runInRealTime(scenario, 'processes', scenario.seed));
}

it.each(shareOfDay(['cristian-devices', 'berkeley-four', 'member-returns']))('%s holds', async (name) => {
  const result = await checkOnProcesses(name);
  expect(result.expectations.filter((e) => !e.met)).toEqual([]);
  // On a busy machine, an invariant that held may be at risk at the end.
  expect(result.verdicts.filter((v) => !['holds', 'at-risk'].includes(v.verdict))).toEqual([]);
  // A verdict without readings would prove nothing.
  expect(Number(/^\d+/.exec(result.verdicts[0]?.detail ?? '')?.[0])).toBeGreaterThan(10);
});

// One scenario for each setting that a real cluster must receive: links, clock algorithms, quorums, clock and link
// faults, transactions.
it.each(shareOfDay(['lab-sheet-average', 'asymmetry', 'maekawa-deadlock', 'split-safe', 'commit-wait']))(
  '%s meets its expectations',
  async (name) => {
    const { held, ...found } = await checkOnProcesses(name);
    expect({ held, found: held ? undefined : found }).toEqual({ held: true, found: undefined });
  },
);
