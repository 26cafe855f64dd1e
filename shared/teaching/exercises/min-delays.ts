import { type Duration, microseconds, minus, none } from '../../core/time.ts';

/**
 * Cristian's algorithm knows one minimum delay. Two different ones give the accuracy of their mean, and move the
 * estimate by half their difference.
 */
export function splitMinDelays([request, reply]: readonly [Duration, Duration] = [none, none]) {
  const mean = microseconds(Math.floor((request + reply) / 2));
  return { mean, shift: minus(mean, request) };
}
