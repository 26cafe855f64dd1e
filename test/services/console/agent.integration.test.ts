/** The agent on the Docker host: which clients may connect as the agent, and that the console passes commands to it. */
import { once } from 'node:events';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { startTestConsole, type TestConsole } from '../../helpers/integration/console/test-console.ts';
import { sendRequest } from '../../helpers/integration/console/web-client.ts';

let served: TestConsole;
beforeEach(async () => {
  served = await startTestConsole({ isLaunched: false });
});
afterEach(() => served.close());

const dial = (headers: Readonly<Record<string, string>>): WebSocket =>
  new WebSocket(`ws://127.0.0.1:${served.port}/agent`, { headers, perMessageDeflate: false }).on(
    'error',
    () => undefined,
  );
const bearer = () => ({ authorization: `Bearer ${served.token}` });

it('the console passes commands to the agent while the agent is connected', async () => {
  const agent = dial(bearer());
  await once(agent, 'open');
  agent.on('message', (data) => {
    const { id, verb, node } = JSON.parse(String(data));
    agent.send(JSON.stringify({ type: 'acted', id, ok: false, error: `${verb} ${node}: asked` }));
  });
  const postCommand = (id: string) =>
    sendRequest(served.port, '/api/commands', {
      method: 'POST',
      headers: { ...bearer(), 'content-type': 'application/json' },
      body: JSON.stringify({ id, verb: 'resume', args: ['kmc'] }),
    });
  expect((await postCommand('a')).text).toBe('{"ok":false,"error":"resume kmc: asked"}');
  agent.close();
  await once(agent, 'close');
  await expect
    .poll(async () => (await postCommand(`b${performance.now()}`)).text)
    .toContain('were not started by `lockstep up`');
});

it.each([
  ['without the token', () => ({})],
  ['with another token', () => ({ authorization: 'Bearer operator-operatoR' })],
  ['from a web page, even of the same origin', () => ({ ...bearer(), origin: `http://127.0.0.1:${served.port}` })],
  ['with a foreign Host header', () => ({ ...bearer(), host: 'evil.example' })],
])('an agent is refused %s', async (_, headers) => {
  const [, response] = await once(dial(headers()), 'unexpected-response');
  expect(response.statusCode).toBe(403);
});
