/** The base experiment of the measurement tests: one Cristian reading, repeated over many runs. */

import { milliseconds, none, ppm } from '../../../shared/core/time.ts';
import type { ClockExperiment } from '../../../shared/simulation/simulator/measure-clocks.ts';
import { lan } from './clock-cluster.ts';

export const oneReading: ClockExperiment = {
  clock: 'cristian',
  nodes: 2,
  delay: lan,
  loss: 0,
  drift: ppm(50),
  offset: none,
  samples: 8,
  estimator: 'min-rtt',
  average: 'gamma',
  attempts: 8,
  acceptWithin: milliseconds(200),
  leastDelay: none,
  gamma: milliseconds(20),
  liars: 0,
  transactions: 0,
  wait: true,
  span: undefined,
  runs: 10_000,
  seed: 1,
};
