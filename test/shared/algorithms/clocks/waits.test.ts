/** Each clock algorithm declares its waits from its own settings. */
import { expect, it } from 'vitest';
import { clockWaitsOf } from '../../../../shared/algorithms/clocks/index.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { nodeConfig } from '../../../../shared/runtime/tuning.ts';

const waits = clockWaitsOf(
  nodeConfig('member', 'cristian', { cristian: { attempts: 30, acceptWithin: milliseconds(10), settle: seconds(9) } }),
);

it('allows for a reading whose attempts take longer than a period, and for the shortest timeout', () =>
  expect(waits.cristian).toEqual({ settle: seconds(9), period: seconds(6), roundTrip: milliseconds(10) }));

it('does not take the settings of another algorithm', () =>
  expect(waits.berkeley).toEqual({ settle: milliseconds(500), period: seconds(2), roundTrip: milliseconds(250) }));

it('lets a program wait as long as any built-in algorithm', () => expect(waits.program).toEqual(waits.cristian));
