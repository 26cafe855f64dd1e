/** A command that the command line has reported as failed does not begin later. */
import { once } from 'node:events';
import { request } from 'node:http';
import { createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { sendRequest } from '../../../../services/common/net/request.ts';
import { openControlServer } from '../../../../services/launcher/control-server.ts';

const body = '{"verb":"kill","node":"kmc"}';

it('a server that does not answer never gets the command', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const received = once(server, 'connection').then(([socket]) => text(socket));
  const url = `http://127.0.0.1:${server.address().port}`;
  await expect(sendRequest(url, { method: 'POST', body, timeoutMs: 200 })).rejects.toThrow('no answer');
  expect(await received).not.toContain('kill');
});

it('the launcher sees that the client of a waiting command has left', async () => {
  const arrived = Promise.withResolvers();
  const server = await openControlServer('token', (_, isWanted) => new Promise(() => arrived.resolve(isWanted)));
  onTestFinished(server.close);
  const client = request(server.url, { method: 'POST', headers: { authorization: 'Bearer token' } }).end(body);
  const isWanted = await arrived.promise;
  expect(isWanted()).toBe(true);
  client.on('error', () => undefined).destroy();
  await expect.poll(isWanted).toBe(false);
});
