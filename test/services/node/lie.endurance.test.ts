/**
 * A member reports a false time to a device that asks all members. The other answers expose it, and the device's error
 * bound stays correct.
 */
import { expect, it } from 'vitest';
import { fetchHistory } from '../../../services/lab/client/console-client.ts';
import type { NodeView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { up } from '../../helpers/integration/lab/command-line.ts';

const synchronized = ({ nodes }: StateView): boolean =>
  nodes.every((n) => n.up && (n.role === 'ledger' || (n.clock.status === 'synchronized' && n.clock.boundUs !== null)));
const hasCorrectBound = ({ clock: { offsetFromLeaderUs, trueOffsetFromLeaderUs, boundUs } }: NodeView): boolean =>
  offsetFromLeaderUs !== null &&
  trueOffsetFromLeaderUs !== null &&
  boundUs !== null &&
  Math.abs(offsetFromLeaderUs - trueOffsetFromLeaderUs) <= boundUs + 3;

it('a false time from one of three members does not break the error bound of a device that asks all', async () => {
  const cluster = await up(['--nodes', '3'], { SERVERS: 'all' });
  await cluster.until(synchronized);
  expect(await cluster.lockstep('lie', 'kmc', '700ms', 'mobile')).toMatchObject({ code: 0 });
  const { nodes: before } = await cluster.state();
  const [kmc, mobile] = ['kmc', 'mobile'].map((wanted) => before.find(({ name }) => name === wanted)?.id);
  const selectionAfterLie = async () => {
    const own = (await fetchHistory(cluster)).filter(({ node }) => node === mobile);
    const lie = own.find((e) => e.kind === 'marzullo.sampled' && e.of === kmc && e.offset > 500_000);
    return lie && own.slice(own.indexOf(lie)).find(({ kind }) => kind === 'marzullo.selected');
  };
  await expect.poll(selectionAfterLie, { timeout: 30_000, interval: 500 }).toMatchObject({ falsetickers: [kmc] });
  const replies = ({ messages }: StateView): number => messages['cristian.reply']?.delivered ?? 0;
  const repliesAtLie = replies(await cluster.state());
  const { nodes, verdicts } = await cluster.until((state) => replies(state) > repliesAtLie);
  expect(verdicts.find(({ rule }) => rule === 'clock.bound')?.verdict).toBe('at-risk');
  expect(nodes.filter(({ role }) => role !== 'ledger').every(hasCorrectBound)).toBe(true);
  expect(await cluster.lockstep('lie', 'kmc', '0ms')).toMatchObject({ code: 0 });
});
