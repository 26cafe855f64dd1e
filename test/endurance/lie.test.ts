/** A member that tells a false clock to devices which ask all members is found out by the others, and the devices' clocks stay true. */
import { expect, it } from 'vitest';
import type { NodeView, StateView } from '../../services/console/protocol/live-frames.ts';
import { up } from '../integration/lab/command-line.ts';

const synchronized = ({ nodes }: StateView): boolean =>
  nodes.every((n) => n.up && (n.role === 'ledger' || (n.clock.status === 'synchronized' && n.clock.boundUs !== null)));
const isTrue = ({ clock: { offsetUs, trueOffsetUs, boundUs } }: NodeView): boolean =>
  offsetUs !== null && trueOffsetUs !== null && boundUs !== null && Math.abs(offsetUs - trueOffsetUs) <= boundUs + 3;

it('a clock that is told falsely to devices that ask all members is found out by the other two', async () => {
  const cluster = await up(['--nodes', '3'], { SERVERS: 'all' });
  await cluster.until(synchronized);
  expect(await cluster.lab('lie', 'kmc', '700ms', 'mobile')).toMatchObject({ code: 0 });
  const { nodes } = await cluster.until(({ verdicts }) => verdicts.find(({ rule }) => rule === 'clock.bound')?.verdict === 'at-risk');
  expect(nodes.filter(({ role }) => role !== 'ledger').every(isTrue)).toBe(true);
  expect(await cluster.lab('lie', 'kmc', '0ms')).toMatchObject({ code: 0 });
});
