/** The assignments, classes, gradebooks and lab records of each release give the same marks in this build. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { zipWork } from '../../services/web/coursework/saved-work/stored-work.ts';
import {
  copyReleasedFolder,
  readReleased,
  readReleasedJson,
  readReleasedLines,
  releasedPath,
} from '../helpers/released-files.ts';
import { copyInputs, outcomesOf, runOnce, splitWords } from '../helpers/released-runs.ts';
import { commitsSince } from '../helpers/releases.ts';
import { temporaryFolder } from '../helpers/run-command.ts';
import { browserOn } from '../helpers/unit/saved-work.ts';
import { storageOf } from '../helpers/unit/storage.ts';
import { importCanvasGrades } from '../programs/importers.ts';

/** The programs are our own, so they need no container. */
const grade = (line: string, folder: string) => runOnce(line.replace('grade ', 'grade --trust '), folder);

const scoreOf = ({ submission, score, maxScore, stages }) => [submission, score, maxScore, outcomesOf(stages)];
/** A report of this build lists no stages if none has run. */
const headingsOf = (report: string) => (/^== .*: (?:passed|failed)/m.test(report) ? report.match(/^== .*/gm) : []);

/** The last column of scores.csv is a note for people. */
function scoresIn(csv: string): readonly (readonly string[])[] {
  const rows = csv.match(/.+/g).map((row) => row.split(','));
  return rows.map((row) => row.slice(0, rows[0].indexOf('note')));
}

it.for([
  { commit: '6ff4177', assignment: 'bully', file: 'bully.py', source: 'submissions' },
  { commit: '9d941c63', assignment: './assignments/lowest', file: 'lowest.py', source: 'submissions/moodle.zip' },
  ...commitsSince('0.4.0').map((commit) => ({
    commit,
    assignment: './assignments/time-lab',
    file: 'time_lab.py',
    source: 'submissions/moodle.zip',
  })),
])('a class of $commit gets the same scores', async ({ commit, assignment, file, source }) => {
  const line = `grade ${assignment} ${source} --seed 1 --seeds 1 --csv new.csv --reports new --json -- python3 ${file}`;
  const { out, files } = await grade(line, copyInputs(commit, [assignment, source]));
  const { submissions } = JSON.parse(out);
  expect(submissions.map(scoreOf)).toEqual(readReleasedJson(`${commit}/grade/grade.json`).submissions.map(scoreOf));

  const read = (name) => files[name].toString();
  expect(scoresIn(read('new.csv'))).toEqual(scoresIn(readReleased(`${commit}/grade/scores.csv`)));
  for (const { submission } of submissions)
    expect(headingsOf(read(`new/${submission}.txt`))).toEqual(
      headingsOf(readReleased(`${commit}/grade/feedback/${submission}.txt`)),
    );
});

const gradebooks = commitsSince('0.4.0').flatMap((commit) =>
  readReleased(`${commit}/gradebook/commands.txt`)
    .match(/.+/g)
    .map((line) => ({ commit, line, filled: /(?<=--gradebook )\S+/.exec(line)[0].replace('.csv', '-filled.csv') })),
);
/** Most releases filled a gradebook in the same way. */
const equalGradebooks = Map.groupBy(gradebooks, ({ commit, filled }) => releasedPath(`${commit}/${filled}`));

describe.each([...equalGradebooks.values()].map(([first]) => first))(
  '$filled of $commit',
  ({ commit, line, filled }) => {
    const [command, json] = line.split(' > ');
    const words = splitWords(command);
    const [scores, gradebook] = ['--csv', '--gradebook'].map((flag) => words.find((_, i) => words[i - 1] === flag));
    const feedback = gradebook.replace('.csv', '-feedback.zip');

    it.each([gradebook, filled])('gives the same marks and reports from %s', async (source) => {
      const folder = copyInputs(
        commit,
        words.filter((word) => word !== scores),
      );
      const exported = readReleased(`${commit}/${source}`);
      writeFileSync(join(folder, gradebook), exported);
      const { code, out, err, files } = await grade(command, folder);
      const recorded = json && readReleasedJson(`${commit}/${json}`);
      expect(code, err).toBe(recorded?.ok === false ? 1 : 0);
      if (recorded) expect(JSON.parse(out).submissions.map(scoreOf)).toEqual(recorded.submissions.map(scoreOf));
      // Version 1 of the file for Canvas has more rows, so the marks after its import are compared.
      const marksIn = (csv: string) =>
        gradebook.includes('canvas') ? importCanvasGrades(csv, importCanvasGrades(exported)) : csv;
      const resultsIn = (read: (name: string) => Buffer) => ({
        scores: scores && scoresIn(read(scores).toString()),
        filled: marksIn(read(filled).toString()),
        // A student without a mark got no report from earlier releases.
        reports: Object.entries(unzipSync(read(feedback))).flatMap(([name, bytes]) =>
          strFromU8(bytes).includes(': no mark, ') ? [] : [[name, headingsOf(strFromU8(bytes))]],
        ),
      });
      expect(resultsIn((name) => files[name])).toEqual(
        resultsIn((name) => readFileSync(releasedPath(`${commit}/${name}`))),
      );
    });

    it('reads the filled file as that of the last run', async () => {
      const { out, err } = await grade(command, copyInputs(commit, [...words, filled, feedback]));
      expect(out + err).toMatch(/[12] marks? entered/);
      expect(out + err).not.toContain('marks that this run does not have');
    });
  },
);

function listLabCommands(commit: string) {
  const grades = readReleasedLines(`${commit}/lab-record/grades.jsonl`);
  return readReleased(`${commit}/lab-record/commands.txt`)
    .match(/.+/g)
    .map((line, i) => [commit, line, grades[i]]);
}

/** The programs take turns. released-sheet.test.ts compares all programs of every zip file with their originals. */
const labCommands = commitsSince('0.7.0')
  .map(listLabCommands)
  .map((commands, turn) => commands[turn % commands.length]);

it.each(labCommands)('the zip file of a lab record of %s gets the same marks: %s', async (commit, line, recorded) => {
  const { out } = await grade(line, copyInputs(commit, splitWords(line)));
  expect(JSON.parse(out).submissions.map(scoreOf)).toEqual(recorded.submissions.map(scoreOf));
});

it.each(listLabCommands('9ab0245d').filter(([, line]) => /^grade (?:bully|\S+stamp-lab) /.test(line)))(
  'the work in the browser of %s, saved by this build, gets the same marks: %s',
  async (commit, line, recorded) => {
    const words = splitWords(line);
    const folder = copyInputs(commit, words);
    const stored = new Map(Object.entries(readReleasedJson(`${commit}/sheet-local-storage.json`)));
    writeFileSync(join(folder, words[2]), await zipWork(browserOn(storageOf(stored))));
    const { out } = await grade(line, folder);
    expect(JSON.parse(out).submissions.map(scoreOf)).toEqual(recorded.submissions.map(scoreOf));
  },
);

it.each([
  ['9d941c63/assignments/copy-of-bully', 'python', 'python3 bully.py', 6],
  ['9d941c63/assignments/clock-lab', 'javascript', 'node cristian.mjs', 4],
  ['690dceca/assignments/fair-lock', 'typescript', 'node ricart-agrawala.mts', 1],
])('the folder %s gives a solution all points', async (name, language, command, points) => {
  const folder = copyReleasedFolder(`6ff4177/programs/${language}`, temporaryFolder());
  copyReleasedFolder(name, join(folder, 'assignment'));
  const { out } = await runOnce(`check ./assignment --seeds 1 --json -- ${command}`, folder);
  expect(JSON.parse(out)).toMatchObject({ score: points, maxScore: points });
});

it.each([
  ['9d941c63', 'lock-lab', 6, 10],
  ['9ab0245d', 'time-lab', 2.5, 4.5],
])("a download of the editor of %s passes its own copy of %s, and the lecturer's", async (commit, lab, shown, all) => {
  const folder = copyInputs(commit, [`assignments/${lab}`]);
  const download = unzipSync(readFileSync(releasedPath(`${commit}/editor-download.zip`)));
  for (const [name, bytes] of Object.entries(download)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  const check = async (assignment: string) =>
    JSON.parse((await runOnce(`check ${assignment} --seeds 1 --json -- node ${lab}.mjs`, folder)).out);
  expect(await check('./assignment')).toMatchObject({ score: shown, maxScore: shown });
  expect(await check(`./assignments/${lab}`)).toMatchObject({ score: all, maxScore: all });
});
