/** A helper on the host: who may lend a hand, and that the control room asks it instead of doing what it can by itself. */
import { once } from 'node:events';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { ask } from './browser-like.ts';
import { type Served, serve } from './served.ts';

let served: Served;
beforeEach(async () => {
  served = await serve({ isLaunched: false });
});
afterEach(() => served.close());

const dial = (headers: Readonly<Record<string, string>>): WebSocket =>
  new WebSocket(`ws://127.0.0.1:${served.port}/hands`, { headers, perMessageDeflate: false }).on('error', () => undefined);
const bearer = () => ({ authorization: `Bearer ${served.token}` });

it('does what the control room is asked for, as long as it is there', async () => {
  const helper = dial(bearer());
  await once(helper, 'open');
  helper.on('message', (data) => {
    const { id, verb, node } = JSON.parse(String(data));
    helper.send(JSON.stringify({ type: 'acted', id, ok: false, error: `${verb} ${node}: asked` }));
  });
  const order = (id: string) =>
    ask(served.port, '/api/commands', {
      method: 'POST',
      headers: { ...bearer(), 'content-type': 'application/json' },
      body: JSON.stringify({ id, verb: 'resume', args: ['kmc'] }),
    });
  expect((await order('a')).text).toBe('{"ok":false,"error":"resume kmc: asked"}');
  helper.close();
  await once(helper, 'close');
  await expect.poll(async () => (await order(`b${performance.now()}`)).text).toContain('were not started by a launcher');
});

it.each([
  ['without the token', () => ({})],
  ['with another token', () => ({ authorization: 'Bearer operator-operatoR' })],
  ['from a page, whichever it is', () => ({ ...bearer(), origin: `http://127.0.0.1:${served.port}` })],
  ['by another name', () => ({ ...bearer(), host: 'evil.example' })],
])('nobody lends one %s', async (_, headers) => {
  const [, response] = await once(dial(headers()), 'unexpected-response');
  expect(response.statusCode).toBe(403);
});
