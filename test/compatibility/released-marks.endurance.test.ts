/** The classes, gradebooks and lab records of each release get the same marks from this build. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { stableKeyPaths } from '../helpers/interface/key-paths.ts';
import { assertNothingMissing, missingFrom } from '../helpers/interface/records.ts';
import { readReleased, readReleasedJson, releasedPath } from '../helpers/released-files.ts';
import { copyInputs, outcomesOf, runOnce, splitWords } from '../helpers/released-runs.ts';
import { commitsSince } from '../helpers/releases.ts';
import { importCanvasGrades } from '../programs/importers.ts';

const scoreOf = ({ submission, score, maxScore, stages }) => [submission, score, maxScore, outcomesOf(stages)];
const headingsOf = (report: string) => report.match(/^== .*/gm);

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
  const { out, files } = await runOnce(line, copyInputs(commit, [assignment, source]));
  const { submissions } = JSON.parse(out);
  expect(submissions.map(scoreOf)).toEqual(readReleasedJson(`${commit}/grade/grade.json`).submissions.map(scoreOf));

  const read = (name) => files[name].toString();
  expect(scoresIn(read('new.csv'))).toEqual(scoresIn(readReleased(`${commit}/grade/scores.csv`)));
  for (const { submission } of submissions)
    expect(headingsOf(read(`new/${submission}.txt`))).toEqual(
      headingsOf(readReleased(`${commit}/grade/feedback/${submission}.txt`)),
    );
});

const gradebookCommands = commitsSince('0.4.0').flatMap((commit) =>
  readReleased(`${commit}/gradebook/commands.txt`)
    .match(/.+/g)
    .map((line) => [commit, line]),
);

describe.each(gradebookCommands)('a gradebook of %s: %s', (commit, line) => {
  const [command, json] = line.split(' > ');
  const words = splitWords(command);
  const [scores, gradebook] = ['--csv', '--gradebook'].map((flag) => words.find((_, i) => words[i - 1] === flag));
  const [filled, feedback] = ['-filled.csv', '-feedback.zip'].map((end) => gradebook.replace('.csv', end));

  it.each([gradebook, filled])('gives the same marks and reports from %s', async (source) => {
    const folder = copyInputs(
      commit,
      words.filter((word) => word !== scores),
    );
    const exported = readReleased(`${commit}/${source}`);
    writeFileSync(join(folder, gradebook), exported);
    const { code, out, err, files } = await runOnce(command, folder);
    const recorded = json && readReleasedJson(`${commit}/${json}`);
    expect(code, err).toBe(recorded?.ok === false ? 1 : 0);
    const summaryOf = (result) => ({ ...result, submissions: result.submissions.map(scoreOf) });
    if (recorded) {
      const result = JSON.parse(out);
      assertNothingMissing(`${commit}/${json}`, missingFrom(stableKeyPaths(result), stableKeyPaths(recorded)));
      expect(summaryOf(result)).toEqual(summaryOf(recorded));
    }
    // Version 1 of the file for Canvas has more rows, so the marks after its import are compared.
    const marksIn = (csv: string) =>
      gradebook.includes('canvas') ? importCanvasGrades(csv, importCanvasGrades(exported)) : csv;
    const resultsIn = (read: (name: string) => Buffer) => ({
      scores: scores && scoresIn(read(scores).toString()),
      filled: marksIn(read(filled).toString()),
      reports: Object.entries(unzipSync(read(feedback))).map(([name, bytes]) => [name, headingsOf(strFromU8(bytes))]),
    });
    expect(resultsIn((name) => files[name])).toEqual(
      resultsIn((name) => readFileSync(releasedPath(`${commit}/${name}`))),
    );
  });

  it('reads the filled file as that of the last run', async () => {
    const { out, err } = await runOnce(command, copyInputs(commit, [...words, filled, feedback]));
    expect(out + err).toMatch(/[12] marks? entered/);
    expect(out + err).not.toContain('-old.csv');
  });
});

const labCommands = commitsSince('0.7.0').flatMap((commit) => {
  const grades = readReleased(`${commit}/lab-record/grades.jsonl`).match(/.+/g);
  return readReleased(`${commit}/lab-record/commands.txt`)
    .match(/.+/g)
    .map((line, i) => [commit, line, JSON.parse(grades[i])]);
});

it.each(labCommands)('the zip file of a lab record of %s gets the same marks: %s', async (commit, line, recorded) => {
  const { out } = await runOnce(line, copyInputs(commit, splitWords(line)));
  expect(JSON.parse(out).submissions.map(scoreOf)).toEqual(recorded.submissions.map(scoreOf));
});
