/** The assignments `lamport-clock` and `vector-clock`. The endurance suite plays more seeds, and the Python programs. */

import { expect, it } from 'vitest';
import { simulatorOnlySettings } from '../../../../services/lab/runner/environment.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { toScenarioFile } from '../../../../shared/scenarios/file/writer.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { columnsOf } from '../../../../shared/teaching/assignments/columns.ts';
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { assignments } from '../../../helpers/built-in-assignments.ts';
import { launcher, scenarioOf, send } from '../../../helpers/unit/fake.ts';
import { guesses, launchLogical, logicalBugs, logicalVariants } from '../../../programs/logical.ts';
import { failuresOf } from '../../../programs/submissions.ts';
import { trialOf } from '../../../programs/trials.ts';

it.each(logicalBugs)('%s: a program that %s fails first in %s', (name, _, stage, says, ...edits) => {
  const [{ trial, invariant, message, hint }] = failuresOf(name, launchLogical(name, edits));
  expect(trial.stage).toBe(stage);
  expect(`${invariant}: ${message} ${hint}`).toMatch(says);
});

const guessing = (guess, reportsReceipts) => (id) => {
  let receipts = 0;
  return (line) => {
    if (line.type === 'message') receipts += 1;
    if (line.type === 'init' || (line.type === 'message' && !reportsReceipts)) return [];
    const report = { type: 'report', timestamp: guess({ ...line, id, receipts }) };
    return line.type === 'send' ? [report, send(line.peer, 'event')] : [report];
  };
};

it.each(Object.entries(guesses))('a guess from %s fails every public seed', (_, guess) => {
  const assignment = assignments['lamport-clock'];
  const found = assignment.stages
    .flatMap((stage) => trialsOf(assignment, stage))
    .flatMap((trial) =>
      [true, false].map((each) => runTrial(trial, launcher(guessing(guess, each))).failure?.invariant),
    );
  expect(new Set(found)).toEqual(new Set(['logical.lamport']));
});

it('marks the two events and their chain, and writes a scenario that gives the same run', () => {
  const [, , , , ...edits] = logicalBugs.find(([, bug]) => bug === 'merges only the entry of the sender');
  const launch = launchLogical('vector-clock', [
    ...edits,
    ...logicalVariants['vector-clock']['a receipt does not tick'],
  ]);
  const failure = shrinkFailure(failuresOf('vector-clock', launch, { stage: 'chains' })[0], launch);
  const marked = failure.trace.flatMap((line) => /n\d +(A to B|A|B) +(\w+)/.exec(line)?.slice(1).join(' ') ?? []);
  expect(marked).toEqual(['A send', 'A to B from', expect.stringMatching(/^B (send|local)$/)]);
  expect(columnsOf(failure).marks.filter(({ effect }) => /^[AB]: \[/.test(effect))).toHaveLength(2);
  expect(failure.secret.message).not.toMatch(/\d/);
  const file = toScenarioFile(failure.scenario);
  expect(file).toMatchObject({ lockstep: 7, logical: 'program' });
  expect(runProgram(readScenario(file).scenario, launch).run.history).toEqual(failure.run.history);
  expect(simulatorOnlySettings(failure.scenario)).toEqual(['logical']);
});

it.each([['"4"'], ['null'], ['undefined'], ['[[1]]']])('refuses the timestamp %s', (timestamp) => {
  const launch = launchLogical('lamport-clock', [['this.report(this.time)', `this.report(${timestamp})`]]);
  expect(runTrial(trialOf('lamport-clock', 'two-nodes'), launch).failure.message).toContain('a timestamp is a number');
});

it('tells a logical clock that it cannot replace a part of a cluster', () => {
  const { error } = runProgram(scenarioOf('clock'), launchLogical('lamport-clock', []));
  expect(error.output).toContain('does not run in a live cluster');
});

const readFolder = (timeline, more = 'check: logical.vector', version = 2) =>
  readAssignmentFolder(
    new Map([
      [
        'assignment.yaml',
        `{ lockstep-assignment: ${version}, name: own, workload: logical, stages: [{ name: own, scenario: { nodes: 3, timeline: [${timeline}] }, ${more} }] }`,
      ],
    ]),
  );

it('names a copy that a later event replaces among the causes of a wrong recall', () => {
  const { assignment } = readFolder('2s local n1, 3s send n1 n2, 5s recall n1');
  const launch = launchLogical('vector-clock', [['structuredClone(this.vector)', 'this.vector']]);
  const { advice } = runTrial(trialsOf(assignment, assignment.stages[0])[0], launch).failure;
  expect(advice).toEqual([
    { label: 'Usual causes', text: expect.stringMatching(/not a copy.*send or a receipt replaces/) },
  ]);
});

it('plays a lecturer’s own events', () => {
  const { assignment } = readFolder(
    '0s kill n2 --for 1s, 2s local n1, 3s send n1 n2, 4s send n2 n3, 5s recall n1, 5s recall n3',
  );
  const [trial] = trialsOf(assignment, assignment.stages[0]);
  const play = (...edits) => runTrial(trial, launchLogical('vector-clock', edits)).failure?.invariant;
  expect(play()).toBeUndefined();
  expect(play(['Object.keys(vector)', '[_ - 1]'])).toBe('logical.vector');
  expect(play(['structuredClone(this.vector)', 'this.vector'])).toBe('logical.recall');
});

it.each([
  [['1s kill n1 --for 1s'], 'does not crash'],
  [['1s local n1', 'points: 1'], 'logical.lamport or logical.vector'],
])('explains the mistake in the stage %j', (values, says) => {
  expect(readFolder(...values).error).toContain(says);
});
