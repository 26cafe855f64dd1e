/** Real nodes that play two hosts, whose clocks are 3 ms apart and vouch for 5 ms each. */
import { expect, test } from 'vitest';
import { caveatsOf } from '../../services/console/protocol/caveats.ts';
import { up } from '../integration/lab/command-line.ts';

test('a cluster on two hosts falls into step, and nothing is called a bug, or true, that the hosts do not let one know', async () => {
  const cluster = await up(['--hosts', '2']);
  const state = await cluster.until(
    ({ nodes, verdicts }) =>
      nodes.every(({ up, role, clock }) => up && (role === 'ledger' || clock.status === 'synchronized')) &&
      verdicts.some(({ rule, verdict }) => rule === 'clock.bound' && verdict === 'inconclusive'),
    60_000,
  );
  expect(state).toMatchObject({ truth: 'several-hosts', hosts: [{ maximumUs: 5_000 }, { maximumUs: 5_000 }] });
  expect(state.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  // A clock that runs back is known to its own host, and a round that stays well inside its clocks to anybody.
  const sure = state.verdicts.filter(({ verdict }) => verdict === 'holds').map(({ rule }) => rule);
  expect(sure).toContain('clock.monotonic');
  expect(sure.filter((rule) => !rule.startsWith('clock.') && rule !== 'berkeley.average')).toEqual([]);
  expect(caveatsOf(state)).toEqual([expect.stringContaining('2 hosts: true time is that of their own clocks, which may be 10.0 ms apart')]);
});
