/** The time-outs that elections have by default are long enough for the links of the lab, and one that is not is named. */
import { expect, it } from 'vitest';
import { electionDefaults } from '../../../../shared/elections/config.ts';
import { findShortTimeouts } from '../../../../shared/elections/descriptor.ts';
import { electionDescriptorOf, electionNames } from '../../../../shared/elections/index.ts';
import { constantDelay } from '../../../../shared/faults/delay.ts';
import { readScenario } from '../../../../shared/scenario/file/reader.ts';
import { checkRun } from '../../../../shared/scenario/scenario.ts';
import { runScenario } from '../../../../shared/sim/run-scenario.ts';
import { milliseconds } from '../../../../shared/time.ts';
import { electionConfigOf } from '../../../../shared/tuning.ts';

const each = [...electionNames.map((name) => [name, 'classic'] as const), ['bully', 'safe'] as const];

it.each(each)('%s, %s: messages that take up to 25 ms are waited for', (name, mode) => {
  expect(findShortTimeouts(electionDescriptorOf(name, mode), electionDefaults, milliseconds(25), 10)).toEqual([]);
});

it.each(each)('%s, %s: links that are slower are waited for as well, and a leader is found', (algorithm, mode) => {
  const delay = constantDelay(milliseconds(400));
  const election = { algorithm, mode };
  expect(findShortTimeouts(electionDescriptorOf(algorithm, mode), electionConfigOf({ election, delay }), milliseconds(400), 5)).toEqual([]);
  const read = readScenario({ lockstep: 1, name: 'slow', election, delay: 'constant:400ms', span: '30s', timeline: ['9s kill master'] });
  const { verdicts } = checkRun(runScenario(read.ok ? read.scenario : expect.fail(read.errors.join('\n'))));
  expect(verdicts).toContainEqual(expect.objectContaining({ rule: 'election.agreement', verdict: 'holds' }));
});

it('a time-out that is said stays as it is, however slow links are', () => {
  const hasty = { answerWithin: milliseconds(50) };
  expect(electionConfigOf({ election: hasty, delay: constantDelay(milliseconds(400)) }).answerWithin).toBe(milliseconds(50));
});

it('Bully needs more than T_ok for a message there and back', () => {
  const hasty = { ...electionDefaults, answerWithin: milliseconds(50) };
  expect(findShortTimeouts(electionDescriptorOf('bully', 'classic'), hasty, milliseconds(25), 10)).toEqual([
    'T_ok is longer than a message there and back',
  ]);
});
