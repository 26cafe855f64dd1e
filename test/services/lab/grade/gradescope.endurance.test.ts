/** The manual's `run_autograder`, and the one that lecturers have copied from 0.11.0. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readReleased } from '../../../helpers/released-files.ts';
import { hasPython } from '../../../programs/released.ts';
import { python } from '../../../programs/solutions.ts';
import { programOf, twoStages } from '../../../programs/whole-submissions.ts';
import { createWorkspace } from '../../../programs/workspace.ts';

const [, documented] = /`run_autograder`.*?```bash\n(.*?)```/s.exec(readFileSync('docs/reference/grading.md', 'utf8'));
const released = readReleased('fe395f69/grade/run_autograder');
const [wrong, partly, right] = [0, 1, 2].map((points) => programOf(points, 'ring.py', 'own'));

function runScript(script: string, files: Record<string, string>) {
  const { folder, read } = createWorkspace({
    'lab/assignment.yaml': twoStages,
    'results/.keep': '',
    ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`submission/${name}`, text])),
  });
  const local = script
    .replace('cd /autograder', 'cd .')
    .replaceAll(/python3\.\d+/g, python)
    .replace('lockstep grade bully', `"${process.execPath}" "${resolve('services/lab/lockstep.cjs')}" grade ./lab`)
    .replaceAll('bully.py', 'ring.py');
  expect(spawnSync('bash', ['-c', local], { cwd: folder, encoding: 'utf8' })).toMatchObject({ status: 0 });
  const results = read('results/results.json');
  expect(results).not.toMatch(/grade again|three|seed \d/);
  return JSON.parse(results);
}

describe.runIf(hasPython && process.platform !== 'win32')('Gradescope', () => {
  describe.each([
    ['the manual', documented],
    ['0.11.0', released],
  ])('with the script of %s', (_, script) => {
    test('shows the points of each stage, also beside other files', () =>
      expect(runScript(script, { 'ring.py': partly, 'ring_old.py': wrong, 'lab1/hello.c': 'int main() {}' })).toEqual({
        score: 3,
        output: expect.stringMatching(/^lab: .*3 of 6 points/),
        output_format: 'text',
        stdout_visibility: 'hidden',
        tests: [
          { name: 'two', status: 'passed', score: 3, max_score: 3, output: expect.stringContaining('Seeds passed') },
          { name: 'hidden-1', status: 'failed', score: 0, max_score: 3, output: expect.stringContaining('is hidden') },
        ],
      }));

    test("gives no points for another task's program", () => {
      const { score, output, tests } = runScript(script, { 'cristian.py': partly });
      expect([score, tests.filter((each) => 'score' in each)]).toEqual([0, []]);
      expect(output).toMatch(/^(?!.*points).*submit again.*ring\.py.*cristian\.py/is);
    });
  });

  test('shows the points of the own program with the request, if another file earns more', () =>
    expect(runScript(documented, { 'ring.py': partly, 'new.py': right })).toMatchObject({
      score: 3,
      output: expect.stringMatching(/submit again.*new\.py has 6\/6/s),
    }));
});
