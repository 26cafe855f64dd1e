/** The launcher's own line, over which processes are killed and started although the control room is gone. */
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { openControlServer } from '../../../services/lab/launcher/control-server.ts';

it('is open to who holds the token, beside a hundred who say nothing', async () => {
  const line = await openControlServer('token-token-token', async ({ verb, node }) => ({ ok: false, error: `${verb} ${node}` }));
  onTestFinished(() => line.close());
  const { hostname, port } = new URL(line.url);
  let closed = 0;
  const crowd = Array.from({ length: 100 }, () => connect(Number(port), hostname).on('error', () => undefined));
  for (const socket of crowd) socket.once('close', () => (closed += 1)).resume();
  await expect.poll(() => closed).toBeGreaterThan(30);
  const order = (token: string) =>
    fetch(line.url, { method: 'POST', headers: { authorization: `Bearer ${token}` }, body: '{"verb":"restart","node":"console"}' });
  expect((await order('another-token')).status).toBe(401);
  expect(await (await order('token-token-token')).json()).toEqual({ ok: false, error: 'restart console' });
});
