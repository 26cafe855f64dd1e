/** A program whose messages multiply fails after few steps, and one that stays within the limit on steps does not. */

import { expect, it } from 'vitest';
import { programLimits } from '../../../../shared/runtime/program/protocol.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { launcher, scenarioOf, send } from '../../../helpers/unit/fake.ts';
import { trialOf } from '../../../programs/trials.ts';

/** Each message causes `factor` others, for so many hops. */
const multiplying = (factor: number, hops: number) =>
  launcher((id) => (line) => {
    const pass = (hop: number) => send(3 - id, 'vote', { hop });
    if (line.type === 'init' && id === 1) return [pass(0)];
    return line.type === 'message' && line.message.hop < hops ? Array(factor).fill(pass(line.message.hop + 1)) : [];
  });

it('plays a storm once, and only until the limit is certain to be broken', () => {
  const { failure, steps, isEndless } = runTrial(trialOf('ring', 'one-notices', 1, true), multiplying(20, Infinity));
  expect([failure.invariant, isEndless]).toEqual(['program.protocol', true]);
  expect(failure.message).toContain('messages in transit');
  expect(steps).toBe(failure.steps.length);
  expect(steps).toBeLessThan(programLimits.stepsPerRun / 10);
});

it('lets a program have more than half of the limit in transit, if its steps fit', () => {
  const { error, steps } = runProgram(scenarioOf('election'), multiplying(101, 2), { vectors: false });
  expect(error).toBeUndefined();
  expect(steps.length).toBeGreaterThan(101 * 101);
});
