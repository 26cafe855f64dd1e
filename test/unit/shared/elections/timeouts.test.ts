/** The default election timeouts are long enough for the default links, and a timeout that is too short is reported. */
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

const variants = [...electionNames.map((name) => [name, 'classic'] as const), ['bully', 'safe'] as const];

it.each(variants)('%s, %s: the default timeouts allow for delays of up to 25 ms', (name, mode) => {
  expect(findShortTimeouts(electionDescriptorOf(name, mode), electionDefaults, milliseconds(25), 10)).toEqual([]);
});

it.each(variants)('%s, %s: the timeouts grow for slower links, and a leader is elected', (algorithm, mode) => {
  const delay = constantDelay(milliseconds(400));
  const election = { algorithm, mode };
  expect(findShortTimeouts(electionDescriptorOf(algorithm, mode), electionConfigOf({ election, delay }), milliseconds(400), 5)).toEqual([]);
  const read = readScenario({ lockstep: 1, name: 'slow', election, delay: 'constant:400ms', span: '30s', timeline: ['9s kill master'] });
  const { verdicts } = checkRun(runScenario(read.ok ? read.scenario : expect.fail(read.errors.join('\n'))));
  expect(verdicts).toContainEqual(expect.objectContaining({ rule: 'election.agreement', verdict: 'holds' }));
});

it('a configured timeout is kept, however slow the links are', () => {
  const shortTimeout = { answerWithin: milliseconds(50) };
  expect(electionConfigOf({ election: shortTimeout, delay: constantDelay(milliseconds(400)) }).answerWithin).toBe(milliseconds(50));
});

it('Bully needs T_ok to be longer than a round trip', () => {
  const shortTimeout = { ...electionDefaults, answerWithin: milliseconds(50) };
  expect(findShortTimeouts(electionDescriptorOf('bully', 'classic'), shortTimeout, milliseconds(25), 10)).toEqual([
    'T_ok is longer than a round trip',
  ]);
});
