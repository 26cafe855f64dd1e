import { expect, it } from 'vitest';
import { readFaults } from '../../../services/sockets/faults.ts';

const programs = ['master', 'node 3', 'node 2'].map((name) => ({ name }));

it('finds a process by its position or its name, and sorts the faults', () =>
  expect(readFaults(['9s restart 3', ' 5 s KILL 3', '1s kill Master --for 500ms'], programs, 12_000)).toEqual([
    { atUs: 1e6, verb: 'kill', process: 0 },
    { atUs: 1.5e6, verb: 'restart', process: 0 },
    { atUs: 5e6, verb: 'kill', process: 2 },
    { atUs: 9e6, verb: 'restart', process: 2 },
  ]));

it.each([
  ['1s kill 2 --for 5s, 2s kill 2 --for 1s', [6e6]],
  ['1s kill 2, 2s kill 2 --for 1s', []],
  ['1s kill 2 --for 5s, 2s restart 2', [2e6]],
])('restarts a process as run does, after %s', (timeline, times) => {
  const faults = readFaults(timeline.split(','), programs, 12_000);
  expect(faults.filter(({ verb }) => verb === 'restart').map(({ atUs }) => atUs)).toEqual(times);
});
