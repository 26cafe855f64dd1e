/** The solutions, skeletons and assignments of each release get the same results from this build. */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import {
  copyReleasedFolder,
  readReleased,
  readReleasedJson,
  releasedFiles,
  releasedPath,
} from '../helpers/released-files.ts';
import { check, copyInputs, outcomesOf, runOnce, splitWords, useCurrentLibrary } from '../helpers/released-runs.ts';
import { commitsSince } from '../helpers/releases.ts';
import { lockstep, temporaryFolder } from '../helpers/run-command.ts';
import { releasedSolutions } from '../programs/released.ts';

const failsOnAlgorithm = {
  status: 'failed',
  failure: { invariant: expect.stringMatching(/^(?:clock|election|mutex|logical)\./) },
};

describe.for(releasedSolutions)('$version in $language', (solution) => {
  const { commit, language, assignment, command } = solution;
  const line = `${assignment} -- ${command}`;
  const place = `programs/${language}`;
  const copyFor = (typed: string): string => copyInputs(commit, ['.', ...splitWords(typed)], place);
  const expectToPass = async (folder: string, options = ''): Promise<void> => {
    const { ok, stages } = await check(`${options}${line}`, folder, place);
    expect(outcomesOf(stages)).toEqual(
      expect.arrayContaining(outcomesOf(readReleasedJson(`${commit}/check/passed-${language}.json`).stages)),
    );
    expect(ok).toBe(true);
  };

  it('the solution passes with its own library', () => expectToPass(copyFor(line)));

  it('the solution passes with the current library', () => {
    const folder = copyFor(line);
    useCurrentLibrary(language, join(folder, place));
    // Every stage runs. More seeds would test the algorithm again, and not the library.
    return expectToPass(folder, '--seeds 1 ');
  });

  it('the solution passes with the command in its TASK.md', async () => {
    const [, typed] = /^npx lockstep check (.*)$/m.exec(readReleased(`${commit}/programs/${language}/TASK.md`));
    expect(await check(`--seeds 1 ${typed}`, copyFor(typed), place)).toMatchObject({ ok: true });
  });

  it('the skeleton runs, and fails on an invariant of the algorithm', async () => {
    const folder = copyFor(line);
    copyReleasedFolder(`${commit}/skeletons/${language}`, join(folder, place));
    expect((await check(line, folder, place)).stages[0]).toMatchObject(failsOnAlgorithm);
  });
});

describe('an assignment folder', () => {
  it.each([
    ['9d941c63/assignments/copy-of-bully', '6ff4177', 'python', 'python3 bully.py', 6],
    ['9d941c63/assignments/copy-of-majority-election', '9d941c63', 'javascript', 'node majority-election.mjs', 10],
    ['9d941c63/assignments/clock-lab', '6ff4177', 'javascript', 'node cristian.mjs', 4],
    ...commitsSince('0.4.0').flatMap((commit) => [
      [`${commit}/assignments/copy-of-vector-clock`, commit, 'javascript', 'node vector-clock.mjs', 5],
      [`${commit}/assignments/time-lab`, commit, 'python', 'python3 lamport_clock.py', 4.5],
    ]),
    ['690dceca/assignments/fair-lock', '9d941c63', 'typescript', 'node ricart-agrawala.mts', 1],
  ])('gives a solution all points: %s', async (name, commit, language, command, points) => {
    const place = `programs/${language}`;
    const folder = join(copyInputs(commit, [place]), place);
    copyReleasedFolder(name, join(folder, 'assignment'));
    expect(await check(`./assignment -- ${command}`, folder)).toMatchObject({ score: points, maxScore: points });
  });

  const skeletons = releasedFiles('*/assignments/*/*.{py,mjs,mts}');
  const languages = { '.py': 'python', '.mjs': 'javascript', '.mts': 'typescript' };

  it.each(skeletons)('starts a student with its skeleton, which fails on an invariant: %s', async (name) => {
    const [folder, assignment] = [temporaryFolder(), copyReleasedFolder(dirname(name), temporaryFolder())];
    await lockstep('new', assignment, folder, '--language', languages[extname(name)]);
    expect(readFileSync(join(folder, basename(name)), 'utf8')).toBe(readReleased(name));
    // It names the temporary folder, so no two runs would be equal.
    rmSync(join(folder, 'TASK.md'));
    cpSync(assignment, join(folder, 'assignment'), { recursive: true });
    const command = `${name.endsWith('.py') ? 'python3' : 'node'} ${basename(name)}`;
    expect((await check(`./assignment -- ${command}`, folder)).stages[0]).toMatchObject(failsOnAlgorithm);
  });
});

it.each([['9d941c63', 'lock-lab', 6, 10], ...commitsSince('0.4.0').map((commit) => [commit, 'time-lab', 2.5, 4.5])])(
  "a download of the editor of %s passes its own copy of the assignment, and the lecturer's",
  async (commit, lab, shown, all) => {
    const folder = copyInputs(commit, [`assignments/${lab}`]);
    for (const [name, bytes] of Object.entries(
      unzipSync(readFileSync(releasedPath(`${commit}/editor-download.zip`))),
    )) {
      if (name === 'TASK.md') continue;
      const path = join(folder, 'download', name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, bytes);
    }
    expect(await check(`./assignment -- node ${lab}.mjs`, folder, 'download')).toMatchObject({
      score: shown,
      maxScore: shown,
    });
    expect(await check(`../assignments/${lab} -- node ${lab}.mjs`, folder, 'download')).toMatchObject({
      score: all,
      maxScore: all,
    });
  },
);

it('an exercise with a program has the result that 0.3.0 gave', async () => {
  const { exercise, runtime, input, ok, result, assignment } = readReleasedJson('9d941c63/exercise/own-program.json');
  const line = `exercise ${exercise} --clients ${input.clients} --json -- node cristian.mjs`;
  const { out } = await runOnce(line, copyReleasedFolder('6ff4177/programs/javascript', temporaryFolder()));
  expect(JSON.parse(out)).toMatchObject({ exercise, runtime, input, ok, result, assignment });
});
