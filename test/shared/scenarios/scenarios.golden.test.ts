/**
 * The transcripts of the built-in scenarios. A change of behaviour appears here as a change of text. Review the
 * difference; if it is correct, update the transcripts with `npx vitest run --project golden --update`.
 *
 * Nobody can review a long transcript, so it is stored as its summary and the digest of its history. To see what has
 * changed in it, compare the output of `npx lockstep run NAME --transcript` before and after.
 */
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../shared/checkers/verdict.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { digestOf } from '../../../shared/simulation/simulator/digest.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { formatRunReport } from '../../helpers/run-report.ts';

const maxLines = 600;

describe.each(scenarios.map((s) => [s.name, s] as const))('%s', (name, scenario) => {
  const run = runScenario(scenario);
  const result = checkRun(run);

  it('matches its transcript', async () => {
    const whole = formatRunReport(run, result, { withTranscript: true }).join('\n');
    const digest = `${run.history.length} events, digest ${digestOf(run.history)}`;
    const summary = [...formatRunReport(run, result, { withTranscript: false }), '', digest].join('\n');
    const text = whole.split('\n').length > maxLines ? summary : whole;
    await expect(`${text}\n`).toMatchFileSnapshot(`../../golden/transcripts/${name}.txt`);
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
