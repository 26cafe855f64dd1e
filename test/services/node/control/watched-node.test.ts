import { expect, it } from 'vitest';
import { toWatchedNode } from '../../../../services/node/control/watched-node.ts';

it('gives a refusal only to the command that was refused', () => {
  const cluster = [{ id: 1, name: 'kmc', role: 'member' }];
  let publish;
  const history = { onEvent: (listener) => (publish = listener) };
  const refusals = [{ kind: 'node.unswitched', why: 'a switch is running' }];
  const runtime = () => ({ runCommand: () => refusals.splice(0).forEach(publish) });
  const node = toWatchedNode({ config: { cluster, self: cluster[0] }, runtime }, history, '', undefined);
  expect(node.handleCommand('switch', ['election=ring'])).toEqual({ ok: false, error: 'a switch is running' });
  expect(node.handleCommand('switch', ['election=ring'])).toEqual({ ok: true });
});
