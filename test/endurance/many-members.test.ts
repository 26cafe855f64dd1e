/**
 * Many members on one host, each a process of its own, under one leader and with true claims. Half of the fifty that a host is asked to carry
 * take a quarter of the time; all of them: `MEMBERS=50 npm run test:endurance -- many-members`.
 */
import { expect, test } from 'vitest';
import { up } from '../integration/lab/command-line.ts';

const members = Number(process.env.MEMBERS ?? 25);

test(`${members} members come up, follow one leader, and claim nothing that is not true`, async () => {
  const cluster = await up(['--nodes', `${members}`]);
  const highest = `p${members}`;
  const state = await cluster.until(
    ({ nodes, leader }) =>
      leader === highest &&
      nodes.every(({ up, role, leader, clock }) => up && (role === 'ledger' || (leader === highest && clock.status === 'synchronized'))),
    420_000,
  );
  expect(state.nodes).toHaveLength(members + 3);
  // The room may still be catching up with so many who start: without a reading nothing would be proven.
  const judged = await cluster.until(({ verdicts }) => /^\d{3,} of/.test(verdicts.find(({ rule }) => rule === 'clock.bound')?.detail ?? ''), 180_000);
  expect(judged.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  expect(judged.verdicts.find(({ rule }) => rule === 'clock.bound')?.detail).toMatch(/^(\d+) of \1 readings contained/);
}, 700_000);
