/** Berkeley's crashed leader returns, and correct programs and stored folders keep their marks. */

import { describe, expect, it } from 'vitest';
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { trialOf } from '../../../programs/trials.ts';

type Edit = readonly [text: string, replacement: string];
const launch = (...edits: readonly Edit[]) => launchInProcess('should-pass/berkeley-bound-stops.mjs', ...edits);
const period = (seconds: number): Edit => ["setTimer('poll', 1)", `setTimer('poll', ${seconds})`];
const endsItsRound: readonly Edit[] = [
  ["this.cancelTimer('end');", ''],
  ["setTimer('end', 0.2)", "setTimer('end', 0.9)"],
];
const goesOn: Edit = ["this.cancelTimer('poll');\n    this.cancelTimer('end');", ''];
const noBound: Edit = ['this.adjust(by, bound)', 'this.adjust(by)'];

describe('a bound', () => {
  const failureOf = (seed: number, ...edits: readonly Edit[]) =>
    runTrial(trialOf('berkeley', 'crashes', seed), launch(...edits)).failure;

  it.each<readonly [string, number, readonly Edit[]]>([
    ['arrives after the old leader has returned', 369, []],
    ['is sent by a replaced leader at the end of its round', 3, endsItsRound],
    ['is for a reading from before a restart', 1, endsItsRound],
    ['is for a reading from before the correction of another leader', 51, [...endsItsRound, period(3)]],
  ])('holds if the correction %s', (_, seed, edits) => expect(failureOf(seed, ...edits)?.message).toBeUndefined());

  it('is still checked for a replaced leader, and against its clock', () => {
    const failure = failureOf(
      3,
      ...endsItsRound,
      ['onLeader(leader) {', 'onLeader(leader) { this.leader = leader;'],
      ['by: average - offset', 'by: average - offset + (this.leader === this.id || this.now < 30 ? 0 : 0.008)'],
    );
    expect(failure).toMatchObject({ invariant: 'clock.bound', nodes: [expect.any(Number), 3] });
  });
});

describe('a folder', () => {
  const read = (version: number, stage: string) =>
    readAssignmentFolder(
      new Map([
        ['assignment.yaml', `{ lockstep-assignment: ${version}, name: lab, workload: clock, stages: [{ ${stage} }] }`],
      ]),
    );
  function violationsOf(version: number, stage: string, ...edits: readonly Edit[]): readonly string[] {
    const { assignment } = read(version, stage);
    return trialsOf(assignment, assignment.stages[0], { seeds: 1 }).flatMap(
      (trial) => runTrial({ ...trial, repeat: false }, launch(...edits)).failure?.invariant ?? [],
    );
  }

  it('keeps its limit of messages for each run', () => {
    const limit = 'name: crashes, messages: 35(n - 1)';
    expect(violationsOf(2, `built-in: berkeley/crashes, ${limit}`, period(5))).toEqual([]);
    expect(violationsOf(3, `built-in: berkeley/leader-returns, ${limit}`, period(5))).toEqual(['program.cost']);
  });

  it('asks a replaced leader to stop only if it names the stage for that', () => {
    const edits = [goesOn, noBound, period(5)];
    expect(violationsOf(2, 'built-in: berkeley/crashes', ...edits)).toEqual([]);
    expect(violationsOf(3, 'built-in: berkeley/leader-returns', ...edits)).toEqual(['clock.precision']);
  });
});
