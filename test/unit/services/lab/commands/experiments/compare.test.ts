/** `compare` refuses to report on runs into which it would inject no fault. */
import { expect, it } from 'vitest';
import { runLab } from '../../../../../../services/lab/program.ts';

it.each([
  ['16s', /give more than 16s/],
  ['16001ms', /seed 1 draws no fault/],
])('refuses --for %s', async (span, reason) => {
  const errors: string[] = [];
  const streams = { out: () => undefined, err: (text: string) => void errors.push(text) };
  expect(await runLab(['compare', '--election', 'bully,ring', '--for', span], streams, {})).toBe(2);
  expect(errors.join('')).toMatch(reason);
});
