/**
 * Every skeleton runs, and fails its first stage on the algorithm's own invariant. The TypeScript files compile as the
 * task says.
 */

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createProgramLauncher } from '../../../services/common/program/launcher.ts';
import { skeletonOf } from '../../../services/starter/kit.ts';
import { languages } from '../../../services/starter/languages.ts';
import { runTrial } from '../../../shared/teaching/assignments/run-trial.ts';
import { trialsOf } from '../../../shared/teaching/assignments/stage-trials.ts';
import { assignmentNames } from '../../../shared/teaching/assignments/types.ts';
import { assignments } from '../../helpers/built-in-assignments.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';
import { python } from '../../programs/solutions.ts';
import { answerMs } from '../../programs/submissions.ts';

const invariants = {
  clock: 'clock.precision',
  election: 'election.agreement',
  mutex: 'mutex.progress',
  logical: 'logical.events',
};

function playFirstTrial(name, command, cwd) {
  const { launch, close } = createProgramLauncher(command, { cwd });
  onTestFinished(close);
  return runTrial(trialsOf(assignments[name], assignments[name].stages[0])[0], launch, { answerMs }).failure;
}

describe.each(languages)('in %s', (language) => {
  it.each(assignmentNames)('the skeleton of %s fails with a hint, and its trace shows what is to do', async (name) => {
    const folder = temporaryFolder();
    await lockstep('new', name, folder, '--language', language);
    const failure = playFirstTrial(
      name,
      [language === 'python' ? python : process.execPath, skeletonOf(name, language).name],
      folder,
    );
    expect(failure).toMatchObject({ invariant: invariants[assignments[name].workload], hint: expect.any(String) });
    expect(failure.trace.join('\n')).toContain('TODO');
  });
});

it('has types that accept a TypeScript solution, and refuse a message with a wrong field', async () => {
  const folder = temporaryFolder();
  await lockstep('new', 'ricart-agrawala', folder, '--language', 'typescript');
  const args = ['--strict', '--module', 'nodenext', '--noEmit', 'ricart-agrawala.mts'];
  const solution = readFileSync('test/programs/solutions/ricart-agrawala.mts', 'utf8').replace(
    /'\S+\/lockstep\.mjs'/,
    "'./lockstep.mjs'",
  );
  const compile = (source) => {
    writeFileSync(join(folder, 'ricart-agrawala.mts'), source);
    return spawnSync(resolve('node_modules/.bin/tsc'), args, { cwd: folder, encoding: 'utf8' });
  };
  expect(compile(solution.replace('{ time: this.requestTime }', '{ tiem: this.requestTime }')).stdout).toContain(
    'error TS',
  );
  expect(compile(solution)).toMatchObject({ status: 0, stdout: '' });
  expect(playFirstTrial('ricart-agrawala', [process.execPath, 'ricart-agrawala.mts'], folder)).toBeUndefined();
});
