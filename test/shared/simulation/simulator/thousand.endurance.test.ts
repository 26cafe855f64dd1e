/**
 * The simulator at its maximum of a thousand members: one election and one Berkeley round, each with the message cost
 * from its paper.
 */

import { expect, test } from 'vitest';
import { milliseconds, none, ppm, seconds } from '../../../../shared/core/time.ts';
import { constantDelay, uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { measureClocks, measureElection } from '../../../helpers/sim/measure.ts';

const common = { nodes: 1_000, loss: 0, runs: 1, seed: 1 };

test('a Bully election among a thousand members costs what the formulas predict', () => {
  const delay = constantDelay(milliseconds(10));
  const { leader, messages, verdicts } = measureElection({
    ...common,
    delay,
    algorithm: 'bully',
    mode: 'classic',
    down: [1_000],
    initiators: [900],
    span: undefined,
  });
  // Members 900 to 999 each send ELECTION to every higher member. The crashed member never answers.
  expect(leader).toBe(999);
  expect(messages['bully.election']).toMatchObject({ attempted: 5_050, delivered: 4_950 });
  expect(messages['bully.ok']).toMatchObject({ delivered: 4_950 });
  expect(messages['bully.coordinator']).toMatchObject({ attempted: 999, delivered: 998 });
  expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});

test('a Berkeley round corrects a thousand members, with correct error bounds', () => {
  const { messages, clock, verdicts } = measureClocks({
    ...common,
    clock: 'berkeley',
    delay: uniformDelay(milliseconds(5), milliseconds(25)),
    drift: ppm(0),
    offset: milliseconds(10),
    samples: 8,
    attempts: 8,
    acceptWithin: milliseconds(200),
    leastDelay: none,
    gamma: milliseconds(20),
    estimator: 'min-rtt',
    average: 'gamma',
    liars: 0,
    span: seconds(3),
  });
  expect(messages['berkeley.adjust']).toMatchObject({ attempted: 999, delivered: 999 });
  expect(clock.samples).toBeGreaterThan(0);
  expect(clock.contained).toBe(clock.samples);
  expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
