/**
 * A member reports a false time to a device that asks all members. The other answers expose it, and the device's error
 * bound stays correct.
 */
import { expect, it } from 'vitest';
import type { NodeView, StateView } from '../../../services/console/protocol/live-frames.ts';
import { up } from '../../helpers/integration/lab/command-line.ts';

const synchronized = ({ nodes }: StateView): boolean =>
  nodes.every((n) => n.up && (n.role === 'ledger' || (n.clock.status === 'synchronized' && n.clock.boundUs !== null)));
const hasCorrectBound = ({ clock: { offsetUs, trueOffsetUs, boundUs } }: NodeView): boolean =>
  offsetUs !== null && trueOffsetUs !== null && boundUs !== null && Math.abs(offsetUs - trueOffsetUs) <= boundUs + 3;

it('a false time from one of three members does not break the error bound of a device that asks all', async () => {
  const cluster = await up(['--nodes', '3'], { SERVERS: 'all' });
  await cluster.until(synchronized);
  expect(await cluster.lockstep('lie', 'kmc', '700ms', 'mobile')).toMatchObject({ code: 0 });
  const { nodes } = await cluster.until(
    ({ verdicts }) => verdicts.find(({ rule }) => rule === 'clock.bound')?.verdict === 'at-risk',
  );
  expect(nodes.filter(({ role }) => role !== 'ledger').every(hasCorrectBound)).toBe(true);
  expect(await cluster.lockstep('lie', 'kmc', '0ms')).toMatchObject({ code: 0 });
});
