/**
 * The solutions, skeletons, assignments and submissions of each release get the same results from this build. Never edit
 * a fixture to make a test pass.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { libraryOf } from '../../services/starter/kit.ts';
import { run } from '../helpers/interface/cli.ts';
import { stableKeyPaths } from '../helpers/interface/key-paths.ts';
import { missingFrom, root } from '../helpers/interface/records.ts';
import { copyReleasedFolder, readReleased, releasedFiles, releasedPath } from '../helpers/released-files.ts';
import { commitsSince } from '../helpers/releases.ts';
import { lockstep, temporaryFolder } from '../helpers/run-command.ts';
import { importCanvasGrades } from '../programs/importers.ts';
import { copyReleased, copySolution, releasedSolutions } from '../programs/released.ts';
import { python } from '../programs/solutions.ts';

const readJson = (name) => JSON.parse(readReleased(name));
/** The wording of a failure may improve. Its seed and its invariant decide the score. */
const outcomesOf = (stages) =>
  stages.map(({ name, status, failure }) => [name, status, failure?.seed, failure?.invariant]);

/** `line` is what follows `lockstep check`. */
const check = async (line: string, folder: string) =>
  JSON.parse((await run(`check ${line.replace(' -- ', ' --json -- ')}`, {}, folder)).out);

function useCurrentLibrary(language: string, folder: string): void {
  for (const { source, name } of libraryOf(language))
    cpSync(join(root, 'services/starter', source), join(folder, name));
}

const failsOnAlgorithm = {
  status: 'failed',
  failure: { invariant: expect.stringMatching(/^(?:clock|election|mutex|logical)\./) },
};

describe.for(releasedSolutions)('$version in $language', (solution) => {
  const { commit, language, assignment, command } = solution;
  const line = `${assignment} -- ${command}`;
  const expectToPass = async (folder: string, options = ''): Promise<void> => {
    const { ok, stages } = await check(`${options}${line}`, folder);
    expect(outcomesOf(stages)).toEqual(
      expect.arrayContaining(outcomesOf(readJson(`${commit}/check/passed-${language}.json`).stages)),
    );
    expect(ok).toBe(true);
  };

  it('the solution passes with its own library', () => expectToPass(copySolution(solution)));

  it('the solution passes with the current library', () => {
    const folder = copySolution(solution);
    useCurrentLibrary(language, folder);
    // Every stage runs. More seeds would test the algorithm again, and not the library.
    return expectToPass(folder, '--seeds 1 ');
  });

  it('the solution passes with the command in its TASK.md', async () => {
    const [, typed] = /^npx lockstep check (.*)$/m.exec(readReleased(`${commit}/programs/${language}/TASK.md`));
    expect(await check(`--seeds 1 ${typed}`, copySolution(solution))).toMatchObject({ ok: true });
  });

  it('the skeleton runs, and fails on an invariant of the algorithm', async () => {
    const folder = copySolution(solution);
    copyReleasedFolder(`${commit}/skeletons/${language}`, folder);
    expect((await check(line, folder)).stages[0]).toMatchObject(failsOnAlgorithm);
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
    const folder = copyReleased(commit, `programs/${language}`);
    copyReleasedFolder(name, join(folder, 'assignment'));
    expect(await check(`./assignment -- ${command}`, folder)).toMatchObject({ score: points, maxScore: points });
  });

  const skeletons = releasedFiles('*/assignments/*/*.{py,mjs,mts}');
  const languages = { '.py': 'python', '.mjs': 'javascript', '.mts': 'typescript' };

  it.each(skeletons)('starts a student with its skeleton, which fails on an invariant: %s', async (name) => {
    const [folder, assignment] = [temporaryFolder(), copyReleasedFolder(dirname(name), temporaryFolder())];
    await lockstep('new', assignment, folder, '--language', languages[extname(name)]);
    expect(readFileSync(join(folder, basename(name)), 'utf8')).toBe(readReleased(name));
    cpSync(assignment, join(folder, 'assignment'), { recursive: true });
    const command = `${name.endsWith('.py') ? 'python3' : 'node'} ${basename(name)}`;
    expect((await check(`./assignment -- ${command}`, folder)).stages[0]).toMatchObject(failsOnAlgorithm);
  });
});

it.each([['9d941c63', 'lock-lab', 6, 10], ...commitsSince('0.4.0').map((commit) => [commit, 'time-lab', 2.5, 4.5])])(
  "a download of the editor of %s passes its own copy of the assignment, and the lecturer's",
  async (commit, lab, shown, all) => {
    const folder = copyReleased(commit, 'download');
    for (const [name, bytes] of Object.entries(
      unzipSync(readFileSync(releasedPath(`${commit}/editor-download.zip`))),
    )) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), bytes);
    }
    expect(await check(`./assignment -- node ${lab}.mjs`, folder)).toMatchObject({ score: shown, maxScore: shown });
    expect(await check(`../assignments/${lab} -- node ${lab}.mjs`, folder)).toMatchObject({
      score: all,
      maxScore: all,
    });
  },
);

it('an exercise with a program has the result that 0.3.0 gave', async () => {
  const { exercise, runtime, input, ok, result, assignment } = readJson('9d941c63/exercise/own-program.json');
  const line = `exercise ${exercise} --clients ${input.clients} --json -- node cristian.mjs`;
  const { out } = await run(line, {}, copyReleased('6ff4177', 'programs/javascript'));
  expect(JSON.parse(out)).toMatchObject({ exercise, runtime, input, ok, result, assignment });
});

const following = (leader: number) => ({
  event: [2, 'election.elected', leader],
  action: `{"type":"leader","id":${leader}}`,
});

const failing = { place: 'check', report: 'failed.json', language: 'python' };
const warned = { place: 'warning', report: 'warned.json', language: 'javascript' };

/**
 * The paths start at the release's folder `place`, and `report` has the output of `check --json`. Each failure has
 * `event`, and each of its nodes takes `action`.
 */
const faultyPrograms = [
  { commit: '6ff4177', assignment: 'bully', file: 'bully.py', ...failing, ...following(2) },
  { commit: '9d941c63', assignment: '../assignments/lowest', file: 'lowest.py', ...failing, ...following(1) },
  ...commitsSince('0.4.0').map((commit) => ({
    commit,
    assignment: '../assignments/time-lab',
    file: 'lamport_clock.py',
    ...failing,
    event: [expect.any(Number), 'message.received', '{"time":1}'],
    action: '{"type":"report","timestamp":1}',
  })),
  ...commitsSince('0.10.0').map((commit) => ({
    commit,
    assignment: 'ring',
    file: 'ring.mjs',
    ...warned,
    ...following(2),
  })),
];

describe.for(faultyPrograms)('$file of $commit with a bug', (program) => {
  const { commit, place, report, language, assignment, file, event, action } = program;
  const interpreter = language === 'python' ? 'python3' : 'node';
  const found = (pattern: string): readonly string[] =>
    releasedFiles(`${commit}/${place}/${pattern}`).map((name) => name.replace(`${commit}/${place}/`, ''));
  const readRecorded = (name: string): string => readReleased(`${commit}/${place}/${name}`);

  it('has the same results, in JSON, JUnit XML, the results for Gradescope and the files of each failure', async () => {
    const folder = copyReleased(commit, place);
    rmSync(join(folder, 'failures'), { recursive: true });
    const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
    const { code, out } = await run(
      `check ${assignment} --seeds 1 --junit new.xml --gradescope new.json --json -- ${interpreter} ${file}`,
      {},
      folder,
    );
    const recorded = JSON.parse(readRecorded(report));
    const result = JSON.parse(out);
    expect([code, outcomesOf(result.stages)]).toEqual([recorded.ok ? 0 : 1, outcomesOf(recorded.stages)]);
    expect(outcomesOf(result.warnings ?? [])).toEqual(expect.arrayContaining(outcomesOf(recorded.warnings ?? [])));
    const tagsOf = (xml) => xml.match(/<test[^>]*>|<failure type="[^"]*"/g);
    expect(tagsOf(read('new.xml'))).toEqual(tagsOf(readRecorded('junit.xml')));
    const scoresOf = (text) => JSON.parse(text).tests.map(({ output: _, ...test }) => test);
    expect(scoresOf(read('new.json'))).toEqual(scoresOf(readRecorded('results.json')));
    expect(globSync('failures/*/*', { cwd: folder })).toEqual(expect.arrayContaining(found('failures/*/*')));
    // The look of a diagram may change, but it still names each node, and the two ends of each arrow.
    const labelsOf = (svg) => svg.match(/(?<=>)n\d+(?: → n\d+)?/g);
    for (const name of found('failures/*/diagram.svg'))
      expect(labelsOf(read(name)), name).toEqual(expect.arrayContaining([...labelsOf(readRecorded(name))]));
  });

  it.each(found('failures/*'))('is played again from the scenario in %s', async (failure) => {
    const folder = copyReleased(commit, place);
    const history = join(folder, 'again.jsonl');
    await lockstep(
      'run',
      join(folder, failure, 'scenario.yaml'),
      '--program',
      `${interpreter} '${join(folder, file)}'`,
      '--history',
      history,
    );
    const storyOf = (text) =>
      text
        .match(/.+/g)
        .map((line) => JSON.parse(line))
        .flatMap(({ kind, node, leader, peer, message }) =>
          /^election\.elected|^heartbeat\.suspected/.test(kind) || message?.kind === 'program.clock'
            ? [[node, kind, leader ?? peer ?? message?.body]]
            : [],
        );
    const recorded = storyOf(readRecorded(`${failure}/history.jsonl`));
    expect(recorded).toContainEqual(event);
    expect(storyOf(readFileSync(history, 'utf8'))).toEqual(recorded);
  });

  it.each(found('failures/*/input-*.jsonl'))('answers %s with the current library', (name) => {
    const folder = copyReleased(commit, place);
    useCurrentLibrary(language, folder);
    const input = readRecorded(name);
    const executable = language === 'python' ? python : process.execPath;
    const { status, stdout } = spawnSync(executable, [file], { cwd: folder, input, encoding: 'utf8' });
    expect([status, stdout.match(/"step":\d+/g)]).toEqual([0, input.match(/"step":\d+/g)]);
    expect(stdout).toContain(action);
  });
});

describe.each(commitsSince('0.10.0'))('a warning of %s', (commit) => {
  const recorded = readJson(`${commit}/warning/warned.json`);

  it('has every key, and costs no points', async () => {
    const result = await check('ring --seeds 1 -- node ring.mjs', copyReleased(commit, 'warning'));
    expect(missingFrom(stableKeyPaths(result), stableKeyPaths(recorded))).toEqual([]);
    expect(result).toMatchObject({ ok: true, score: recorded.score, maxScore: recorded.maxScore });
  });

  it.each(recorded.warnings)(
    'is repeated by its command, and marks the same steps after the fault: $name',
    async (warning) => {
      const line = warning.failure.replay.replace('npx lockstep check ', '');
      const { warnings } = await check(line, copyReleased(commit, 'warning'));
      expect(outcomesOf(warnings)).toEqual(outcomesOf([warning]));
      const marksIn = (rows) => rows.flatMap((row) => /^ *([\d.]+) +(n\d+) +[A-Z] /.exec(row)?.slice(1) ?? []);
      // 0.10.0 also marks a step of the healthy election before the crash, which proves nothing.
      const { trace } = warning.failure;
      const expected = marksIn(trace.slice(trace.findIndex((row) => row.includes('crashes'))));
      expect(expected).not.toEqual([]);
      expect(marksIn(warnings[0].failure.trace)).toEqual(expected);
    },
  );
});

const scoreOf = ({ submission, score, maxScore, stages }) => [submission, score, maxScore, outcomesOf(stages)];
const headingsOf = (report: string) => report.match(/^== .*/gm);

/** The last column of scores.csv is a note for people. */
function scoresIn(csv: string): readonly (readonly string[])[] {
  const rows = csv.match(/.+/g).map((row) => row.split(','));
  return rows.map((row) => row.slice(0, rows[0].indexOf('note')));
}

// The paths start at the release's folder `grade`.
it.for([
  { commit: '6ff4177', assignment: 'bully', file: 'bully.py', source: '../submissions' },
  { commit: '9d941c63', assignment: '../assignments/lowest', file: 'lowest.py', source: '../submissions/moodle.zip' },
  ...commitsSince('0.4.0').map((commit) => ({
    commit,
    assignment: '../assignments/time-lab',
    file: 'time_lab.py',
    source: '../submissions/moodle.zip',
  })),
])('a class of $commit gets the same scores', async ({ commit, assignment, file, source }) => {
  const results = copyReleased(commit, 'grade');
  const line = `grade ${assignment} ${source} --seed 1 --seeds 1 --csv new.csv --reports new --json -- python3 ${file}`;
  const { submissions } = JSON.parse((await run(line, {}, results)).out);
  expect(submissions.map(scoreOf)).toEqual(readJson(`${commit}/grade/grade.json`).submissions.map(scoreOf));

  const read = (name) => readFileSync(join(results, name), 'utf8');
  expect(scoresIn(read('new.csv'))).toEqual(scoresIn(read('scores.csv')));
  for (const { submission } of submissions)
    expect(headingsOf(read(`new/${submission}.txt`))).toEqual(headingsOf(read(`feedback/${submission}.txt`)));
});

const splitWords = (line) => line.match(/"[^"]*"|\S+/g).map((word) => word.replaceAll('"', ''));

const gradebookCommands = commitsSince('0.4.0').flatMap((commit) =>
  readReleased(`${commit}/gradebook/commands.txt`)
    .match(/.+/g)
    .map((line) => [commit, line]),
);

describe.each(gradebookCommands)('a gradebook of %s: %s', (commit, line) => {
  const words = splitWords(line.replace(/ > .*/, ''));
  const [scores, gradebook] = ['--csv', '--gradebook'].map((flag) => words.find((_, i) => words[i - 1] === flag));
  const json = / > (.*)/.exec(line)?.[1];
  const [filled, feedback] = ['-filled.csv', '-feedback.zip'].map((end) => gradebook.replace('.csv', end));

  it.each([gradebook, filled])('gives the same marks and reports from %s', async (source) => {
    const folder = copyReleased(commit);
    const exported = readReleased(`${commit}/${source}`);
    writeFileSync(join(folder, gradebook), exported);
    for (const name of [scores ?? [], filled, feedback].flat()) rmSync(join(folder, name));
    const { code, out, err } = await run(words, {}, folder);
    const recorded = json && readJson(`${commit}/${json}`);
    expect(code, err).toBe(recorded?.ok === false ? 1 : 0);
    const summaryOf = (result) => ({ ...result, submissions: result.submissions.map(scoreOf) });
    if (recorded) expect(summaryOf(JSON.parse(out))).toEqual(summaryOf(recorded));
    // Version 1 of the file for Canvas has more rows, so the marks after its import are compared.
    const marksIn = (csv: string) =>
      gradebook.includes('canvas') ? importCanvasGrades(csv, importCanvasGrades(exported)) : csv;
    const resultsIn = (place: string) => ({
      scores: scores && scoresIn(readFileSync(join(place, scores), 'utf8')),
      filled: marksIn(readFileSync(join(place, filled), 'utf8')),
      reports: Object.entries(unzipSync(readFileSync(join(place, feedback)))).map(([name, bytes]) => [
        name,
        headingsOf(strFromU8(bytes)),
      ]),
    });
    expect(resultsIn(folder)).toEqual(resultsIn(copyReleased(commit)));
  });

  it('reads the filled file as that of the last run', async () => {
    const { out, err } = await run(words, {}, copyReleased(commit));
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
  const { out } = await run(splitWords(line), {}, copyReleased(commit));
  expect(JSON.parse(out).submissions.map(scoreOf)).toEqual(recorded.submissions.map(scoreOf));
});
