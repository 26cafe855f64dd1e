/** A class of 30, in which each student hands in another kind of mess, gets the scores that its programs earn. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createClass, readTree, writeFiles, zipFiles } from '../../../programs/messy-class.ts';
import { programOf, twoStages } from '../../../programs/whole-submissions.ts';
import { createWorkspace } from '../../../programs/workspace.ts';
import { zipRecords } from '../../../programs/zip.ts';

/** The messes need a task with this name, but its real stages would take minutes for so many students. */
const assignment = twoStages.replace('name: lab', 'name: bully');
const [wrong, partly, correct] = [0, 1, 2].map((stages) => programOf(stages, 'bully.py', 'own'));
/** A mess that is not undone gives 0 points, so most programs earn points. */
const sourceOf = (index: number): string => (index === 0 ? wrong : index % 4 === 1 ? partly : correct);

const unreadable = {
  's130/': '',
  's131.zip': 'not a zip file',
  's132.zip': zipRecords([{ name: 'bully.py', content: correct, flags: 1 }]),
  's133/one/bully.py': correct,
  's133/two/bully.py': wrong,
};

test('a messy class gets the scores of its programs, from a folder, from a zip file, and without a command', {
  timeout: 1_800_000,
}, async () => {
  const { messy } = createClass(sourceOf);
  const { folder, lockstep } = createWorkspace({ 'bully.yaml': assignment });
  writeFiles(join(folder, 'messy'), { ...messy, ...unreadable });
  writeFileSync(join(folder, 'messy.zip'), zipFiles({ ...messy, ...unreadable }));
  const readOriginals = () => [readTree(join(folder, 'messy')), readFileSync(join(folder, 'messy.zip'))];
  const before = readOriginals();

  async function grade(path: string, ...command: readonly string[]): Promise<readonly string[]> {
    const { code, out, err } = await lockstep(
      'grade',
      '--trust',
      'bully.yaml',
      path,
      '--seed',
      '1',
      '--timeout',
      '60s',
      '--json',
      ...command,
    );
    expect({ code, err }).toEqual({
      code: 0,
      // The warning depends on this machine's Python.
      err: expect.stringMatching(/^Read as .*\n(?:.*names are encoded.*\n)?(?:Warning: a program .* Python .*\n)?$/),
    });
    const describe = ({ submission, score, stages }) =>
      `${/1\d\d/.exec(submission)} ${score} ${stages.map(({ status }) => status)}`;
    return JSON.parse(out).submissions.map(describe).toSorted();
  }

  const rows = new Map([
    [wrong, '0 failed,failed'],
    [partly, '3 passed,failed'],
    [correct, '6 passed,passed'],
  ]);
  const expected = Array.from({ length: 30 }, (_, index) => `${100 + index} ${rows.get(sourceOf(index))}`);
  const notRun = [130, 131, 132, 133].map((id) => `${id} 0 not-run,not-run`);
  for (const words of [
    ['messy', '--', 'python3', 'bully.py'],
    ['messy.zip', '--', 'python3', 'bully.py'],
    ['messy.zip'],
  ])
    expect(await grade(...words), `${words}`).toEqual([...expected, ...notRun]);
  expect(readOriginals()).toEqual(before);
});
