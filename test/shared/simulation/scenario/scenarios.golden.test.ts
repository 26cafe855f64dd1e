/**
 * The transcripts of the built-in scenarios. A change of behaviour appears here as a change of text. Review the
 * difference; if it is correct, update the transcripts with `npx vitest run --project golden --update`.
 */
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { scenarios } from '../../../../shared/simulation/scenario/catalog/index.ts';
import { checkRun } from '../../../../shared/simulation/scenario/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { formatRunReport } from '../../../helpers/run-report.ts';

describe.each(scenarios.map((s) => [s.name, s] as const))('%s', (name, scenario) => {
  const run = runScenario(scenario);
  const result = checkRun(run);

  it('matches its transcript', async () => {
    await expect(`${formatRunReport(run, result, { withTranscript: true }).join('\n')}\n`).toMatchFileSnapshot(
      `../../../golden/transcripts/${name}.txt`,
    );
  });

  it('passes without a bug', () => {
    expect(result).toMatchObject({ held: true });
    expect(result.verdicts.filter(isFailure)).toEqual([]);
  });

  it('is identical for the same seed, and differs for another seed if delays are random', () => {
    const bytes = (seed: number): string => JSON.stringify(runScenario(scenario, seed).history);
    expect(bytes(7)).toBe(bytes(7));
    expect(bytes(7) === bytes(8)).toBe(scenario.delay.distribution === 'constant');
  });
});
