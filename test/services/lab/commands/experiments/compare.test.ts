/** `compare` leads with the messages of what it compares, and refuses runs into which it would inject no fault. */
import { expect, it } from 'vitest';
import { runLab } from '../../../../../services/lab/program.ts';
import { lockstep } from '../../../../helpers/run-command.ts';

it.each([
  ['16s', /give more than 16s/],
  ['16001ms', /seed 1 draws no fault/],
])('refuses --for %s', async (span, reason) => {
  const errors: string[] = [];
  const streams = { out: () => undefined, err: (text: string) => void errors.push(text) };
  expect(await runLab(['compare', '--election', 'bully,ring', '--for', span], streams, {})).toBe(2);
  expect(errors.join('')).toMatch(reason);
});

it.each([
  ['election', 'ring', 'election', ['ring.coordinator', 'ring.election']],
  ['mutex', 'ricart-agrawala', 'lock', ['ricart-agrawala.reply', 'ricart-agrawala.request']],
])('--%s %s begins with the total of its own messages, and then their kinds', async (flag, name, family, kinds) => {
  const { out } = await lockstep(...`compare --${flag} ${name} --nodes 2 --for 20s --jobs 1`.split(' '));
  const rows = out
    .split('\n')
    .slice(3, 6)
    .map((line) => line.trim().split(/ {2,}/));
  expect(rows.map(([label]) => label)).toEqual([`${family} messages delivered`, ...kinds]);
  const [total, first, second] = rows.map(([, count]) => Number(count));
  expect(total).toBe(first + second);
});
