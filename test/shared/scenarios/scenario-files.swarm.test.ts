/**
 * Random scenario files over every setting. A valid file runs to its end, and no verdict is `bug` or `inconclusive`. A
 * file with mistakes is refused with exit code 2 and a reason.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Failure } from '../../../services/common/cli/failure.ts';
import { readScenarioFile } from '../../../services/lab/runner/scenario-source.ts';
import { workloadOf } from '../../../shared/runtime/program/member.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { EndlessRunError } from '../../../shared/simulation/simulator/work-limit.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';
import { formatRunReport } from '../../helpers/run-report.ts';
import { simulateWithinLimits } from '../../helpers/simulate-within-limits.ts';
import { randomScenarioFile } from '../../helpers/swarm/scenario-generator.ts';
import { runSeed } from '../../helpers/swarm/scenario-survey.ts';
import { hasBudget, isReplay, swarm } from '../../helpers/swarm/swarm.ts';

it('no random scenario file has a bug or an unproved violation, and every run recovers or says that it did not', () => {
  swarm(100, (seed) => expect(runSeed(seed).problems, randomScenarioFile(seed).toText()).toEqual([]));
});

// A few random files are `inconclusive`, so a new seed may be. `--files` limits their share.
it.runIf(hasBudget || isReplay)(
  'no random scenario file of the day has a bug, and every run recovers or says that it did not',
  () => {
    const problemsOf = (seed) => runSeed(seed).problems.filter(({ kind }) => kind !== 'inconclusive');
    swarm(0, (seed) => expect(problemsOf(seed), randomScenarioFile(seed).toText()).toEqual([]), 'of-the-day', 100);
  },
);

/** Far below the real limits, so that a huge run is refused quickly. */
const limits = { heapBytes: 2e9, steps: 15_000 };

it('runs or refuses a random scenario file', () => {
  const path = join(temporaryFolder(), 'random.yaml');
  const outcomes = swarm(80, (seed) => {
    const text = randomScenarioFile(seed, { mayBeRefused: true }).toText();
    writeFileSync(path, text);
    try {
      const scenario = readScenarioFile(path);
      if (workloadOf(scenario) !== undefined) return 'needs a program';
      const run = simulateWithinLimits(scenario, scenario.seed, limits);
      const result = checkRun(run);
      expect(formatRunReport(run, result, { withTranscript: true }).length).toBeGreaterThan(0);
      return 'ran';
    } catch (error) {
      if (error instanceof EndlessRunError && error.reason === 'time-stops') return 'refused';
      if (!(error instanceof Failure)) throw error;
      expect(error.exitCode).toBe(2);
      expect(error.message, text).toMatch(/random\.yaml, line \d+: \S+ \S+|is too large to simulate/);
      return 'refused';
    }
  });
  if (isReplay) return;
  expect(outcomes).toContain('refused');
  expect(outcomes.filter((outcome) => outcome === 'ran').length).toBeGreaterThan(outcomes.length / 2);
});
