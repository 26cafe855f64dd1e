/** The choice of the member that starts an election. */
import { expect, it } from 'vitest';
import { chooseInitiator } from '../../../../../services/lab/commands/cluster/elect.ts';
import type { NodeView } from '../../../../../shared/monitor/frames/live-frames.ts';

const node = (id: number, name: string, up: boolean, role: NodeView['role'] = 'member') =>
  ({ id, name, role, up }) as NodeView;
const nodes = [node(101, 'mobile', true, 'device'), node(10, 'p10', true), node(9, 'p9', true), node(1, 'kmc', false)];

it('the default initiator is the live member with the lowest id', () =>
  expect(chooseInitiator({ nodes }, undefined)).toBe('p9'));
it('the initiator can be given by name or id', () => {
  expect(chooseInitiator({ nodes }, 'p10')).toBe('p10');
  expect(['1', 'KMC'].map((from) => chooseInitiator({ nodes }, from))).toEqual(['kmc', 'kmc']);
});
it.each(['mobile', '101', 'nobody'])('the initiator must be a member: %s', (from) => {
  expect(() => chooseInitiator({ nodes }, from)).toThrow(`there is no member ${from}: use one of p10, p9, kmc`);
});
it('there is no initiator if no member is up', () =>
  expect(() => chooseInitiator({ nodes: nodes.slice(3) }, undefined)).toThrow('no member is running'));
