/** A class of 30, in which each student hands in another kind of mess, gets the same scores as its tidy copy. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { assignments } from '../../../../shared/teaching/assignments/index.ts';
import { createClass, readTree, writeFiles, zipFiles } from '../../../programs/messy-class.ts';
import { createWorkspace, prototypeSource, silentBully } from '../../../programs/workspace.ts';
import { zipRecords } from '../../../programs/zip.ts';

const correct = prototypeSource('bully.py');
const failsAfterRestart = correct.replace(
  /^( +)def on_init\(self\):\n/m,
  '$&$1    assert not self.stored\n$1    self.store(True)\n',
);
/** A mess that is not undone gives 0 points, so most programs earn points. */
const sourceOf = (index: number): string => (index === 0 ? silentBully : index % 4 === 1 ? failsAfterRestart : correct);

const unreadable = {
  's130/': '',
  's131.zip': 'not a zip file',
  's132.zip': zipRecords([{ name: 'bully.py', content: correct, flags: 1 }]),
  's133/one/bully.py': correct,
  's133/two/bully.py': silentBully,
};

test('a messy class gets the scores of its tidy copy, from a folder and from a zip file', {
  timeout: 1_800_000,
}, async () => {
  const { messy, tidy } = createClass(sourceOf);
  const { folder, lockstep } = createWorkspace();
  writeFiles(join(folder, 'tidy'), tidy);
  writeFiles(join(folder, 'messy'), { ...messy, ...unreadable });
  writeFileSync(join(folder, 'messy.zip'), zipFiles({ ...messy, ...unreadable }));
  const readOriginals = () => [readTree(join(folder, 'messy')), readFileSync(join(folder, 'messy.zip'))];
  const before = readOriginals();

  async function grade(path: string): Promise<readonly string[]> {
    const { code, out, err } = await lockstep(
      'grade',
      '--trust',
      'bully',
      path,
      '--seed',
      '1',
      '--seeds',
      '1',
      '--timeout',
      '60s',
      '--json',
      '--',
      'python3',
      'bully.py',
    );
    expect({ code, err }).toEqual({
      code: 0,
      // The warning depends on this machine's Python.
      err: expect.stringMatching(/^Read as .*\n(?:.*names are encoded.*\n)?(?:Warning: 8 programs .* Python .*\n)?$/),
    });
    const describe = ({ submission, score, stages }) =>
      `${/1\d\d/.exec(submission)} ${score} ${stages.map(({ status }) => status)}`;
    return JSON.parse(out).submissions.map(describe).toSorted();
  }

  const expected = await grade('tidy');
  const scores = expected.map((row) => Number(row.split(' ')[1]));
  const points = assignments.bully.stages.length;
  expect(scores).toHaveLength(30);
  expect(scores.map((score) => score === points)).toEqual(scores.map((_, index) => sourceOf(index) === correct));
  expect(Math.min(...scores.slice(1))).toBeGreaterThan(0);
  const notRun = [130, 131, 132, 133].map((id) => `${id} 0 ${Array(points).fill('not-run')}`);
  for (const path of ['messy', 'messy.zip']) expect(await grade(path), path).toEqual([...expected, ...notRun]);
  expect(readOriginals()).toEqual(before);
});
