/**
 * Runs `check` and `grade` on programs that fail, and returns their keys, columns and files in the form of a record.
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readReleased, releasedPath } from '../released-files.ts';
import { inTemporaryFolder, run, runJson } from './cli.ts';
import { keyPaths } from './key-paths.ts';

/**
 * A solution of `bully` that fails only when its node restarts, so that the failure has the input of a second start.
 */
function writeProgram(folder) {
  const solution = JSON.parse(readReleased('6ff4177/editor-local-storage.json'))['lockstep.code.bully.javascript'];
  cpSync(releasedPath('6ff4177/programs/javascript/lockstep.mjs'), join(folder, 'lockstep.mjs'));
  writeFileSync(
    join(folder, 'bully.mjs'),
    solution.replace('onInit() {', "$& if (this.stored) throw new Error('restarted'); this.store(true);"),
  );
}

export const probeCheckAndGrade = () =>
  inTemporaryFolder(async (folder) => {
    const student = join(folder, 'class/student');
    writeProgram(student);
    const program = '--seed 1 --seeds 1 --json -- node bully.mjs';
    const [list, check, grade, single] = await Promise.all([
      run('check --json'),
      runJson(`check bully --stage restarts --gradescope results.json ${program}`, {}, student),
      runJson(`grade bully class --trust --csv scores.csv ${program}`, {}, folder),
      runJson(`grade bully class/student --trust --layout single ${program}`, {}, folder),
    ]);
    return {
      programJsonKeys: {
        'check --json': keyPaths(JSON.parse(list.out)),
        'check ASSIGNMENT --json': check.keys,
        'check --gradescope': keyPaths(JSON.parse(readFileSync(join(student, 'results.json'), 'utf8'))),
        'grade --json': grade.keys,
        'grade --layout single --json': single.keys,
      },
      gradeColumns: readFileSync(join(folder, 'scores.csv'), 'utf8').split(/\r?\n/)[0].split(','),
      failureFiles: [
        ...new Set(
          readdirSync(join(student, 'failures/bully-restarts')).map((name) =>
            name.replace(/-n\d+/, '-nN').replace(/start\d+/, 'startK'),
          ),
        ),
      ],
    };
  });
