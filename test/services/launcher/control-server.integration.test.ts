/** The launcher's control server, which kills and restarts processes even while the console is down. */
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { openControlServer } from '../../../services/launcher/control-server.ts';

it('accepts a request with the token while a hundred idle connections are open', async () => {
  const server = await openControlServer('token-token-token', async ({ verb, node }) => ({
    ok: false,
    error: `${verb} ${node}`,
  }));
  onTestFinished(() => server.close());
  const { hostname, port } = new URL(server.url);
  let closed = 0;
  const idleSockets = Array.from({ length: 100 }, () => connect(Number(port), hostname).on('error', () => undefined));
  for (const socket of idleSockets) socket.once('close', () => (closed += 1)).resume();
  await expect.poll(() => closed).toBeGreaterThan(30);
  const postCommand = (token: string) =>
    fetch(server.url, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}` },
      body: '{"verb":"restart","node":"console"}',
    });
  expect((await postCommand('another-token')).status).toBe(401);
  expect(await (await postCommand('token-token-token')).json()).toEqual({ ok: false, error: 'restart console' });
});
