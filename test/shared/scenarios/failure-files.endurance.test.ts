/** The files of a failure can be read again, and its scenario repeats its run. The program does nothing, or crashes. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { writeFailureFiles } from '../../../services/grader/check/failure-files.ts';
import { readScenarioFile } from '../../../services/lab/runner/scenario-source.ts';
import { readHistory } from '../../../shared/histories/file/history-reader.ts';
import { ProgramError } from '../../../shared/runtime/program/process.ts';
import { runProgram } from '../../../shared/simulation/simulator/run-program.ts';
import { runTrial } from '../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../shared/teaching/assignments/shrink.ts';
import { assignments } from '../../helpers/built-in-assignments.ts';
import { trialOf } from '../../programs/trials.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-failures-'));
afterAll(() => rmSync(folder, { recursive: true }));

const launchOf = (lastStep) => () => ({
  ask(line) {
    const { step } = JSON.parse(line);
    if (step === lastStep) throw new ProgramError('the program exited with code 1');
    return { answer: { step, do: [] }, printed: [] };
  },
  end: () => undefined,
});

const stages = Object.values(assignments).flatMap(({ name, stages }) => stages.map((stage) => [name, stage.name]));

test.each(stages)('%s, stage %s', (assignment, stage) => {
  let failures = 0;
  for (const [seed, launch] of [launchOf(undefined), launchOf(undefined), launchOf(10), launchOf(1)].entries()) {
    const found = runTrial(trialOf(assignment, stage, seed), launch).failure;
    for (const failure of new Set(found === undefined ? [] : [found, shrinkFailure(found, launch)])) {
      failures += 1;
      const files = writeFailureFiles(failure, folder);
      expect(runProgram(readScenarioFile(files.scenario), launch).run.history).toEqual(failure.run.history);
      const diagram = readFileSync(files.diagram, 'utf8');
      expect(diagram).toContain(`>${(failure.at / 1e6).toFixed(3)} s</text>`);
      expect(diagram).not.toMatch(/NaN|Infinity|undefined/);
      // A run that ends in its first step may have no event.
      if (failure.run.history.length > 0)
        expect(readHistory(readFileSync(files.history, 'utf8'), stage, { isForLabView: true }).error).toBeUndefined();
    }
  }
  expect(failures).toBeGreaterThan(0);
});
