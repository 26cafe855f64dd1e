/** Logical time in print: the shortest scenario once more, each line with its Lamport, vector and hybrid time. */
import { expect, it } from 'vitest';
import { formatRunReport } from '../../shared/report/report.ts';
import { scenarios } from '../../shared/scenario/catalog/index.ts';
import { checkRun } from '../../shared/scenario/scenario.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';

it('the textbook average is printed as before, with its logical time', async () => {
  const run = runScenario(scenarios.find(({ name }) => name === 'lab-sheet-average') ?? expect.fail());
  const printed = formatRunReport(run, checkRun(run), { withTranscript: true, stamps: true }).join('\n');
  await expect(`${printed}\n`).toMatchFileSnapshot('transcripts/logical-time.txt');
});
