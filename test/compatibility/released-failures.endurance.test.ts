/** The faulty programs of each release get the same failures and warnings from this build. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { stableKeyPaths } from '../helpers/interface/key-paths.ts';
import { missingFrom } from '../helpers/interface/records.ts';
import { readReleased, readReleasedJson, releasedFiles } from '../helpers/released-files.ts';
import { check, copyInputs, outcomesOf, runOnce, useCurrentLibrary } from '../helpers/released-runs.ts';
import { commitsSince } from '../helpers/releases.ts';
import { python } from '../programs/solutions.ts';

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
  const copyProgram = (...others: readonly string[]): string =>
    copyInputs(commit, [file, 'lockstep.py', 'lockstep.mjs', ...others], place);

  it('has the same results, in JSON, JUnit XML, the results for Gradescope and the files of each failure', async () => {
    const { code, out, files } = await runOnce(
      `check ${assignment} --seeds 1 --junit new.xml --gradescope new.json --json -- ${interpreter} ${file}`,
      copyProgram(assignment),
      place,
    );
    const read = (name: string): string => files[name].toString();
    const recorded = JSON.parse(readRecorded(report));
    const result = JSON.parse(out);
    expect([code, outcomesOf(result.stages)]).toEqual([recorded.ok ? 0 : 1, outcomesOf(recorded.stages)]);
    expect(outcomesOf(result.warnings ?? [])).toEqual(expect.arrayContaining(outcomesOf(recorded.warnings ?? [])));
    const tagsOf = (xml) => xml.match(/<test[^>]*>|<failure type="[^"]*"/g);
    expect(tagsOf(read('new.xml'))).toEqual(tagsOf(readRecorded('junit.xml')));
    const scoresOf = (text) => JSON.parse(text).tests.map(({ output: _, ...test }) => test);
    expect(scoresOf(read('new.json'))).toEqual(scoresOf(readRecorded('results.json')));
    expect(Object.keys(files)).toEqual(expect.arrayContaining(found('failures/*/*')));
    // The look of a diagram may change, but it still names each node, and the two ends of each arrow.
    const labelsOf = (svg) => svg.match(/(?<=>)n\d+(?: → n\d+)?/g);
    for (const name of found('failures/*/diagram.svg'))
      expect(labelsOf(read(name)), name).toEqual(expect.arrayContaining([...labelsOf(readRecorded(name))]));
  });

  it.each(found('failures/*'))('is played again from the scenario in %s', async (failure) => {
    const scenario = `${failure}/scenario.yaml`;
    const line = `run ${scenario} --program "${interpreter} ${file}" --history again.jsonl`;
    const { files } = await runOnce(line, copyProgram(scenario), place);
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
    expect(storyOf(files['again.jsonl'].toString())).toEqual(recorded);
  });

  it.each(found('failures/*/input-*.jsonl'))('answers %s with the current library', (name) => {
    const folder = join(copyProgram(), place);
    useCurrentLibrary(language, folder);
    const input = readRecorded(name);
    const executable = language === 'python' ? python : process.execPath;
    const { status, stdout } = spawnSync(executable, [file], { cwd: folder, input, encoding: 'utf8' });
    expect([status, stdout.match(/"step":\d+/g)]).toEqual([0, input.match(/"step":\d+/g)]);
    expect(stdout).toContain(action);
  });
});

describe.each(commitsSince('0.10.0'))('a warning of %s', (commit) => {
  const recorded = readReleasedJson(`${commit}/warning/warned.json`);

  it('has every key, and costs no points', async () => {
    const result = await check('ring --seeds 1 -- node ring.mjs', copyInputs(commit, ['warning']), 'warning');
    expect(missingFrom(stableKeyPaths(result), stableKeyPaths(recorded))).toEqual([]);
    expect(result).toMatchObject({ ok: true, score: recorded.score, maxScore: recorded.maxScore });
  });

  it.each(recorded.warnings)(
    'is repeated by its command, and marks the same steps after the fault: $name',
    async (warning) => {
      const line = warning.failure.replay.replace('npx lockstep check ', '');
      const { warnings } = await check(line, copyInputs(commit, ['warning']), 'warning');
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
