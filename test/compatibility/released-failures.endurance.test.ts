/** The faulty programs of each release get the same failures from this build. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readReleased, releasedFiles } from '../helpers/released-files.ts';
import { copyInputs, outcomesOf, runOnce, useCurrentLibrary } from '../helpers/released-runs.ts';
import { commitsSince } from '../helpers/releases.ts';
import { python } from '../programs/solutions.ts';

const following = (leader: number) => ({
  event: [2, 'election.elected', leader],
  action: `{"type":"leader","id":${leader}}`,
});

const storyOf = (history: string) =>
  history
    .match(/.+/g)
    .map((line) => JSON.parse(line))
    .flatMap(({ kind, node, leader, peer, message }) =>
      /^election\.elected|^heartbeat\.suspected/.test(kind) || message?.kind === 'program.clock'
        ? [[node, kind, leader ?? peer ?? message?.body]]
        : [],
    );

const place = 'check';

/**
 * The paths start at the release's folder `place`. Each failure has
 * `event`, and each of its nodes takes `action`.
 */
const faultyPrograms = [
  { commit: '6ff4177', assignment: 'bully', file: 'bully.py', ...following(2) },
  { commit: '9d941c63', assignment: '../assignments/lowest', file: 'lowest.py', ...following(1) },
  ...commitsSince('0.4.0').map((commit) => ({
    commit,
    assignment: '../assignments/time-lab',
    file: 'lamport_clock.py',

    event: [expect.any(Number), 'message.received', '{"time":1}'],
    action: '{"type":"report","timestamp":1}',
  })),
];

describe.for(faultyPrograms)('$file of $commit with a bug', (program) => {
  const { commit, assignment, file, event, action } = program;
  const found = (pattern: string): readonly string[] =>
    releasedFiles(`${commit}/${place}/${pattern}`).map((name) => name.replace(`${commit}/${place}/`, ''));
  const readRecorded = (name: string): string => readReleased(`${commit}/${place}/${name}`);
  const copyProgram = (...others: readonly string[]): string =>
    copyInputs(commit, [file, 'lockstep.py', ...others], place);

  it('has the same results, in JSON, JUnit XML, the results for Gradescope and the files of each failure', async () => {
    const { code, out, files } = await runOnce(
      `check ${assignment} --seeds 1 --junit new.xml --gradescope new.json --json -- python3 ${file}`,
      copyProgram(assignment),
      place,
    );
    const read = (name: string): string => files[name].toString();
    const recorded = JSON.parse(readRecorded('failed.json'));
    const result = JSON.parse(out);
    expect([code, outcomesOf(result.stages)]).toEqual([recorded.ok ? 0 : 1, outcomesOf(recorded.stages)]);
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
    const line = `run ${scenario} --program "python3 ${file}" --history again.jsonl`;
    const { files } = await runOnce(line, copyProgram(scenario), place);
    const recorded = storyOf(readRecorded(`${failure}/history.jsonl`));
    expect(recorded).toContainEqual(event);
    expect(storyOf(files['again.jsonl'].toString())).toEqual(recorded);
  });

  it.each(found('failures/*/input-*.jsonl'))('answers %s with the current library', (name) => {
    const folder = join(copyProgram(), place);
    useCurrentLibrary('python', folder);
    const input = readRecorded(name);
    const { status, stdout } = spawnSync(python, [file], { cwd: folder, input, encoding: 'utf8' });
    expect([status, stdout.match(/"step":\d+/g)]).toEqual([0, input.match(/"step":\d+/g)]);
    expect(stdout).toContain(action);
  });
});

it.each(releasedFiles('*/warning/failures/*/scenario.yaml'))('%s is played again', async (scenario) => {
  const [commit] = scenario.split('/');
  const line = `run ${scenario.replace(`${commit}/warning/`, '')} --program "node ring.mjs" --history again.jsonl`;
  const { files } = await runOnce(line, copyInputs(commit, ['warning']), 'warning');
  const recorded = storyOf(readReleased(scenario.replace('scenario.yaml', 'history.jsonl')));
  expect(recorded).toContainEqual(following(2).event);
  expect(storyOf(files['again.jsonl'].toString())).toEqual(recorded);
});
