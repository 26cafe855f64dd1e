/** Small slips in a correct program get a hint that names them, and that is true of the run. */

import { expect, it } from 'vitest';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { findFalseStatements } from '../../../programs/hint-oracle.ts';
import { trialOf } from '../../../programs/trials.ts';

const failureOf = (name, edit) =>
  runTrial(trialOf(name, 'offsets'), launchInProcess(`solutions/${name}.mjs`, edit)).failure;

it.each([
  ['cristian', ['(this.now - askedAt) / 2', 'this.now - askedAt / 2'], /further from the leader.*round trip.*brackets/],
  ['berkeley', ['average - offset', 'Math.floor(average) - offset'], /whole number of seconds.*rounded/],
])('names the slip of %s in %j', (name, edit, hint) => {
  const failure = failureOf(name, edit);
  for (const text of [failure.hint, failure.secret.hint]) expect(text).toMatch(hint);
  expect(findFalseStatements(failure)).toEqual([]);
});

it('does not blame the round trip for a wrong sign', () => {
  const edit = ['time + oneWay - this.clock, oneWay + margin', 'this.clock - time - oneWay'];
  expect(failureOf('cristian', edit).hint).not.toContain('brackets');
});

it('does not blame rounding for an average that leaves out the leader', () => {
  const edit = ['[...offsets.values()].reduce((sum, offset) => sum + offset) / offsets.size', 'offsets.get(2)'];
  expect(failureOf('berkeley', edit).hint).not.toContain('rounded');
});
