/**
 * The transcripts of the named scenarios, line by line. A change of behaviour shows here as a change of text: read it aloud,
 * and where it is right, let `npx vitest run --project golden --update` write the new one.
 */
import { describe, expect, it } from 'vitest';
import { formatRunReport } from '../../shared/report/report.ts';
import { scenarios } from '../../shared/scenario/catalog/index.ts';
import { checkRun } from '../../shared/scenario/scenario.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';

describe.each(scenarios.map((s) => [s.name, s] as const))('%s', (name, scenario) => {
  const run = runScenario(scenario);
  const judgement = checkRun(run);

  it('is printed as before', async () => {
    await expect(`${formatRunReport(run, judgement, { withTranscript: true }).join('\n')}\n`).toMatchFileSnapshot(`transcripts/${name}.txt`);
  });

  it('ends as it should', () => {
    expect(judgement).toMatchObject({ held: true });
    expect(judgement.verdicts.map((v) => v.verdict)).not.toContain('bug');
  });

  it('gives the same bytes with the same seed, and others with another where chance has a part', () => {
    const bytes = (seed: number): string => JSON.stringify(runScenario(scenario, seed).history);
    expect(bytes(7)).toBe(bytes(7));
    expect(bytes(7) === bytes(8)).toBe(scenario.delay.distribution === 'constant');
  });
});
