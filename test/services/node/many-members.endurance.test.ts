/**
 * Many member processes on one host follow one leader and have correct error bounds. A host should support fifty. The
 * default of 25 takes a quarter of the time; for fifty, run `MEMBERS=50 npm run test:suite -- endurance many-members`.
 */
import { expect, test } from 'vitest';
import { unexplainedViolations } from '../../helpers/integration/history-checks.ts';
import { up } from '../../helpers/integration/lab/command-line.ts';

const members = Number(process.env.MEMBERS ?? 25);

test(`${members} members start, follow one leader, and have correct error bounds`, async () => {
  const cluster = await up(['--nodes', `${members}`]);
  const highest = `p${members}`;
  const state = await cluster.until(
    ({ nodes, leader }) =>
      leader === highest &&
      nodes.every(
        ({ up, role, leader, clock }) =>
          up && (role === 'ledger' || (leader === highest && clock.status === 'synchronized')),
      ),
    420_000,
  );
  expect(state.nodes).toHaveLength(members + 3);
  // The console may still be catching up with so many starts. A verdict without readings would prove nothing.
  const checked = await cluster.until(
    ({ verdicts }) => /^\d{3,} of/.test(verdicts.find(({ rule }) => rule === 'clock.bound')?.detail ?? ''),
    180_000,
  );
  expect(unexplainedViolations(checked.verdicts)).toEqual([]);
  expect(checked.verdicts.find(({ rule }) => rule === 'clock.bound')?.detail).toMatch(
    /^(\d+) of \1 readings were within their error bound/,
  );
}, 700_000);
