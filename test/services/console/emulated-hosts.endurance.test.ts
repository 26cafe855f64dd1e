/** Real nodes emulate two hosts whose clocks are 3 ms apart and have an error bound of 5 ms each. */
import { expect, test } from 'vitest';
import { caveatsOf } from '../../../shared/monitor/sentences/caveats.ts';
import { unexplainedViolations } from '../../helpers/integration/history-checks.ts';
import { up } from '../../helpers/integration/lab/command-line.ts';

test('a cluster on two hosts synchronises, and checks that need exact true time are inconclusive', async () => {
  const cluster = await up(['--hosts', '2']);
  const state = await cluster.until(
    ({ nodes, verdicts }) =>
      nodes.every(({ up, role, clock }) => up && (role === 'ledger' || clock.status === 'synchronized')) &&
      verdicts.some(({ rule, verdict }) => rule === 'clock.bound' && verdict === 'inconclusive') &&
      verdicts.some(({ rule, verdict }) => rule === 'clock.monotonic' && verdict === 'holds'),
    60_000,
  );
  expect(state).toMatchObject({ truth: 'several-hosts', hosts: [{ maximumUs: 5_000 }, { maximumUs: 5_000 }] });
  expect(unexplainedViolations(state.verdicts)).toEqual([]);
  // These need no shared true time: a host sees its own clock run backwards, and a Berkeley round can be checked with a
  // wide margin.
  const holding = state.verdicts.filter(({ verdict }) => verdict === 'holds').map(({ rule }) => rule);
  expect(holding.filter((rule) => !rule.startsWith('clock.') && rule !== 'berkeley.average')).toEqual([]);
  expect(caveatsOf(state)).toEqual([
    expect.stringContaining('2 hosts: true time comes from their own clocks, which may be 10 ms apart'),
  ]);
});
