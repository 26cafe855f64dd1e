import { expect, it } from 'vitest';
import { parseSwitch, switchArguments } from '../../../../shared/runtime/node/switch-arguments.ts';

it.each([
  [['period=10s'], { period: 10_000_000 }],
  [['Period=1500MS', 'sync=OFF'], { period: 1_500_000, sync: 'off' }],
  [['period=1min'], { period: 60_000_000 }],
  [['rate-correction=on'], { discipline: 'strip' }],
  [['rate_correction=off', 'clock=cristian'], { discipline: 'offset', clock: 'cristian' }],
])('reads %j, and writes arguments that mean the same', (args, choice) => {
  const expected = { ok: true, command: { kind: 'node.switch', ...choice } };
  expect(parseSwitch(args)).toEqual(expected);
  expect(parseSwitch(switchArguments(choice))).toEqual(expected);
});

it.each([
  [['period=10'], /from 1s to 60s, such as 10s; found 10$/],
  [['period=999ms'], /from 1s to 60s/],
  [['period=61s'], /from 1s to 60s/],
  [['period=2s', 'period=3s'], /at most once/],
  [['sync=stop'], /sync=on\|off/],
  [['rate-correction=on', 'discipline=kalman'], /rate-correction chooses a discipline/],
])('refuses %j', (args, error) => expect(parseSwitch(args).error).toMatch(error));
