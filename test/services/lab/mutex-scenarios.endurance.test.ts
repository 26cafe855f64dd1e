/** Mutual exclusion scenarios on real processes, with the same checkers as in the simulator. */
import { expect, it, vi } from 'vitest';
import { runInRealTime } from '../../../services/lab/runner/real-time.ts';
import { type Duration, seconds } from '../../../shared/core/time.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { checkRun, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

/**
 * A scenario may leave only 200 ms for a node to enter before it is paused or killed. This triples the critical
 * sections, and the first second of every gap between two commands.
 */
function withWiderMargins(scenario: Scenario): Scenario {
  const { mutex, timeline, span } = scenario;
  const times = [...timeline.map(({ at }) => at), span];
  const gaps = times.slice(1).map((end, i) => ({ end, added: 2 * Math.min(end - times[i], seconds(1)) }));
  const delay = (at: Duration) => gaps.reduce((sum, { end, added }) => (end <= at ? sum + added : sum), at);
  const { shortest, longest } = mutex.workload;
  return {
    ...scenario,
    mutex: { ...mutex, workload: { ...mutex.workload, shortest: 3 * shortest, longest: 3 * longest } },
    timeline: timeline.map((entry) => ({ ...entry, at: delay(entry.at) })),
    span: delay(span),
  };
}

const names = [
  'mutual-exclusion',
  'mutual-exclusion-lamport',
  'holder-paused',
  'holder-paused-unfenced',
  'holder-killed-token-ring',
];

it.each(shareOfDay(names))('%s holds', async (name) => {
  const scenario = scenarios.find((s) => s.name === name) ?? expect.fail(`no scenario ${name}`);
  const result = checkRun(await runInRealTime(withWiderMargins(scenario), 'processes', scenario.seed));
  expect(result.expectations.filter((e) => !e.met)).toEqual([]);
  expect(result.unexpected).toEqual([]);
  expect(result.held).toBe(true);
});
