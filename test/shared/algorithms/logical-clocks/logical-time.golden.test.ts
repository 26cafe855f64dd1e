/** The shortest scenario again, with the Lamport, vector and hybrid timestamp on each line of its transcript. */
import { expect, it } from 'vitest';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { formatRunReport } from '../../../helpers/run-report.ts';

it('lab-sheet-average matches its transcript with logical timestamps', async () => {
  const run = runScenario(scenarios.find(({ name }) => name === 'lab-sheet-average') ?? expect.fail());
  const printed = formatRunReport(run, checkRun(run), { withTranscript: true, stamps: true }).join('\n');
  await expect(`${printed}\n`).toMatchFileSnapshot('../../../golden/transcripts/logical-time.txt');
});
